/** A bar chart that compares servers, for the docs. */
import type { Measured } from "./Measuring.ts"

const panels = [
  ["bytesPerClientPerSecond", "bytes per second per player"],
  ["messagesPerClientPerSecond", "messages per second per player"],
  ["cpuCores", "CPU, cores"]
] as const

/** In pixels. */
const [left, top, panelWidth, barWidth, rowHeight] = [90, 64, 230, 170, 28]

/** Returns SVG, with the first server highlighted. */
export const chart = (title: string, servers: ReadonlyArray<Measured & { readonly name: string }>): string => {
  const text = (x: number, y: number, words: string | number) => `<text x="${x}" y="${y}">${words}</text>`
  const bars = panels.flatMap(([figure, name], panel) => {
    const x = left + panel * panelWidth
    const values = servers.map((server) => server[figure] ?? 0)
    return [
      text(x, top - 8, name),
      ...values.map((value, row) => {
        const [y, width] = [top + row * rowHeight, Math.round(barWidth * value / (Math.max(...values) || 1))]
        return `<rect x="${x}" y="${y}" width="${width}" height="20" rx="3" fill="${
          row === 0 ? "#f0a91b" : "#a79eb5"
        }"/>`
          + text(x + width + 6, y + 15, value)
      })
    ]
  })
  const size = `${left + panels.length * panelWidth} ${top + servers.length * rowHeight + 8}`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size}" font-family="sans-serif" font-size="13" fill="#241f31">`,
    `<rect width="100%" height="100%" rx="8" fill="#fbf6ea"/><g font-weight="bold">${text(16, 26, title)}</g>`,
    ...servers.map(({ name }, row) => text(16, top + row * rowHeight + 15, name)),
    ...bars,
    "</svg>\n"
  ].join("\n")
}
