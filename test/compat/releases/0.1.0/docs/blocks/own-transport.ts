// Two nodes as the README composes them, over the broker driver of docs/write-your-own-transport.md.
import { Effect, Layer } from "effect"
import { Node } from "./readme.js"
import { report } from "./report.js"

await Effect.runPromise(Effect.all([1, 2].map(() => Effect.provide(report, Layer.fresh(Node))), { concurrency: 2 }))
