/** Draws the example in docs/wire.md. Part of `npm run illustrations`. */
import { writeFileSync } from "node:fs"

const colors = ["#868e96", "#1c7ed6", "#d9480f", "#2b8a3e"]
/** The seat (or 0), the bits and their meaning. @type {ReadonlyArray<[number, string, string]>} */
const fields = [
  [0, "1", "the view has changed"],
  [0, "1", "frequently changing fields: players"],
  [0, "0", "the same seats as before"],
  [1, "1", "seat 1 has changed"],
  [1, "100", "x changed; y and rest time did not"],
  [1, "01000", "a step to the right, in units of 1/1024 px"],
  [1, "000000000101", "2,560 units: 2.5 px"],
  [1, "0", "no rare field changed (direction, away)"],
  [2, "1", "seat 2 has changed"],
  [2, "110", "x and y"],
  [2, "01001", "a step to the left, in units of 1/1024 px"],
  [2, "010010001110", "1,810 units"],
  [2, "1001", "y: the last step again, up"],
  [2, "0", "no rare field changed"],
  [3, "1", "seat 3 has changed"],
  [3, "000", "its position is unchanged"],
  [3, "1", "a rare field changed"],
  [3, "010", "dy changed; dx and away did not"],
  [3, "0", "0: the first of the two other possible values"],
  [0, "0", "no rare field of the view changed (scores, crown, …)"]
]

const cells = fields.flatMap(([seat, bits], field) => Array.from(bits, (bit) => ({ bit, color: colors[seat], field })))
const placeOf = (/** @type {number} */ at) =>
  `transform="translate(${30 + at % 32 * 20} ${44 + (at >> 5) * 36})" text-anchor="middle"`
const bytes = (cells.map(({ bit }) => bit).join("").match(/.{1,8}/g) ?? []).map((bits) =>
  parseInt([...bits].reverse().join(""), 2)
)

writeFileSync(
  new URL("../docs/images/delta.svg", import.meta.url),
  [
    `<svg xmlns="http://www.w3.org/2000/svg" width="700" viewBox="0 0 700 518" font-family="system-ui, sans-serif" font-size="13" fill="#212529">`,
    `<rect width="700" height="518" fill="#fff"/>`,
    `<text x="30" y="24" font-size="15" font-weight="bold">One tick of Gather with three players: ${cells.length} bits, ${bytes.length} bytes</text>`,
    ...cells.map(({ bit, color, field }, at) =>
      `<g ${placeOf(at)}><path d="M0 0h20v20H0z" stroke="${color}" fill="${color}" fill-opacity="${
        field % 2 ? 0.3 : 0.16
      }"/><text x="10" y="15">${bit}</text></g>`
    ),
    ...bytes.map((byte, at) =>
      `<text ${placeOf(8 * at + 4)} y="32" font-size="11">${byte.toString(16).padStart(2, "0")}</text>`
    ),
    ...fields.map(([seat, bits, meaning], at) =>
      `<g transform="translate(30 ${138 + 19 * at})"><path d="M0 0h10v-10H0z" fill="${
        colors[seat]
      }"/><text x="20" font-family="monospace">${bits}</text><text x="130">${meaning}</text></g>`
    ),
    "</svg>\n"
  ].join("\n")
)
