/** The media types of served files. */
import mime from "mime"

/** Games have many formats without a registered type. They are sent as bytes, which a browser never runs. */
export const contentTypeOf = (path: string): string => {
  const type = mime.getType(path) ?? "application/octet-stream"
  return type.startsWith("text/") ? `${type}; charset=utf-8` : type
}

/** Media and archives are compressed already. Any other format is taken for text unless its `start` has a zero byte. */
export const isCompressible = (contentType: string, start: Uint8Array): boolean =>
  /^text\/|[/+](?:json|xml)$|^application\/wasm$|^font\/[ot]tf$/.test(contentType) ||
  (!/^(?:image|audio|video|font)\/|zip$|\/pdf$/.test(contentType) && !start.includes(0))
