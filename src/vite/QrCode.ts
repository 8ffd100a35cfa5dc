/** QR codes, from the copy of `qrcode` that built sites use. A project need not have installed that package. */
import type * as Library from "qrcode"

const load = async (): Promise<typeof Library> =>
  (await import(/* @vite-ignore */ new URL("../../dist/tab/qr/qrcode.js", import.meta.url).href)).default

const margin = 2

export const asDataUrl = async (text: string): Promise<string> =>
  `data:image/svg+xml,${encodeURIComponent(await (await load()).toString(text, { type: "svg", margin }))}`

/** Two rows in each line, black on white whatever the terminal's theme. */
export const forTerminal = async (text: string): Promise<string> => {
  const { data, size } = (await load()).create(text).modules
  const at = (x: number, y: number): number => x >= 0 && x < size && data[y * size + x] ? 1 : 0
  const places = Array.from({ length: size + 2 * margin }, (_, index) => index - margin)
  return places.filter((y) => y % 2 === 0)
    .map((y) => `  \x1b[107;30m${places.map((x) => " ▀▄█"[at(x, y) + 2 * at(x, y + 1)]).join("")}\x1b[0m`)
    .join("\n")
}
