/** Runs a story for each cell of docs/features.md that promises a feature. */
import { describe, it } from "vitest"
import { rarely } from "../setup/slow.ts"
import { cells } from "./cells.ts"
import type { Way } from "./modes.ts"
import { table } from "./page.ts"

/** Some features need `--data-dir`, with which `play` runs the same engine as a peer. */
const columns: Record<string, Way> = {
  LAN: "peers",
  Peers: "Raft",
  Broker: "broker",
  Servers: "runners",
  Tabs: "tabs"
}

const featuresOf = (column: string) =>
  table.filter(({ answer, way }) => way === column && answer !== "no").map(({ feature }) =>
    feature as keyof typeof cells
  )

const storiesOf = (column: string, way: Way): void => {
  for (const feature of featuresOf(column)) {
    it(feature, () => cells[feature](way, []))
    // A committed game always uses Raft, so its peers are the same as its LAN.
    if (column !== "Peers" && featuresOf("Committed").includes(feature)) {
      it(`${feature} in a committed game`, () => cells[feature](way, ["committed"]))
    }
  }
}

for (const [column, way] of Object.entries(columns)) {
  const define = () => describe(column, () => storiesOf(column, way))
  // A broker changes only the links.
  if (column === "Broker") rarely(define)
  else define()
}
