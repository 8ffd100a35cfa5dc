import { test } from "vitest"
import { outliveHost } from "./swarm.ts"

test("12 players of swarm see only what is near, and keep their seats through a killed host", () =>
  outliveHost({ servers: 2, clients: 12, at: "the host", ticks: 40 }))
