/**
 * The one check of STUN and TURN servers, whether they come from flags, settings or a credentials URL. A browser refuses
 * every peer connection if a single entry is invalid, so each is repaired or dropped first.
 */
import type { IceProblem, IceServer } from "./Driver.ts"
import { redacted } from "./ServerUrls.ts"

export interface Checked {
  readonly iceServers: ReadonlyArray<IceServer>
  readonly problems: ReadonlyArray<IceProblem>
}

/** Chrome's limits on the number of TURN servers, and on the bytes of a user name or a password. */
const urlsMax = 32
const loginBytesMax = 509

const pattern = /^(stuns?|turns?):(?:\/\/)?([\w.-]{1,253}|\[[\da-f:.]+\])(?::(\d{1,5}))?\/?(?:\?transport=(udp|tcp))?$/i

const isHost = (host: string): boolean => {
  try {
    return new URL(`http://${host}`).host !== "" && !/^\.|\.\./.test(host)
  } catch {
    return false
  }
}

/** The URL in the form of RFC 7064 and RFC 7065, such as `stun:stun.example:3478`. Null if it cannot be repaired. */
export const iceUrl = (text: string): string | null => {
  const [, scheme = "", host = "", port, transport] = pattern.exec(text.toLowerCase()) ?? []
  if (!isHost(host) || Number(port) === 0 || Number(port) > 65_535) return null
  // STUN takes no transport, and TLS runs only over TCP.
  const hasTransport = transport !== undefined && (scheme === "turn" || (scheme === "turns" && transport === "tcp"))
  return `${scheme}:${host}${port === undefined ? "" : `:${Number(port)}`}${
    hasTransport ? `?transport=${transport}` : ""
  }`
}

/** Splits several URLs that were written as one. A login may hold any character, and must stay whole to be redacted. */
export const splitIce = (text: string): ReadonlyArray<string> =>
  text.includes("@") ? [text] : text.trim().split(/[\s,;]+/).filter((one, at) => one !== "" || at === 0)

const loginOf = (value: unknown): string | undefined => {
  const text = typeof value === "string" || typeof value === "number" ? String(value) : ""
  return text !== "" && new TextEncoder().encode(text).length <= loginBytesMax ? text : undefined
}

/** Takes entries of any shape. Checking the result again changes nothing. */
export const checkIce = (entries: ReadonlyArray<unknown>): Checked => {
  const problems: Array<IceProblem> = []
  const note = (text: string, detail: string): ReadonlyArray<string> => {
    if (problems.length < urlsMax) problems.push({ url: redacted(text), detail })
    return []
  }
  let count = 0
  const iceServers = entries.flatMap((entry): ReadonlyArray<IceServer> => {
    const fields = Object(entry)
    const username = loginOf(fields.username)
    const credential = loginOf(fields.credential)
    const hasLogin = username !== undefined && credential !== undefined
    const given: unknown = typeof entry === "string" ? entry : fields.urls ?? fields.url
    const texts = [given].flat().flatMap((one) => typeof one === "string" ? splitIce(one) : "")
    const urls = texts.flatMap((text): ReadonlyArray<string> => {
      const url = iceUrl(text)
      if (url === null) return note(text || "(no URL)", "ignored, because it is not stun:HOST:PORT or turn:HOST:PORT")
      if (url.startsWith("turn") && !hasLogin) {
        return note(text, "ignored, because it has no valid username and credential")
      }
      if (++count > urlsMax) return note(text, `ignored, because there are more than ${urlsMax} servers`)
      if (url !== text.toLowerCase()) note(text, `used as ${url}, because browsers reject it as written`)
      return [url]
    })
    if (urls.length === 0) return []
    const isSingle = typeof given === "string" && urls.length === 1
    return [{ urls: isSingle ? urls[0]! : urls, ...hasLogin && { username, credential } }]
  })
  return { iceServers, problems }
}

export const sentenceOf = ({ detail, url }: IceProblem): string => `The ICE server ${url} is ${detail}.`
