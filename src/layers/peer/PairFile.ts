/** The membership of a Node process that plays with tabs. With a data directory, it lasts as long as the node's id. */
import { Effect, Layer, Schema } from "effect"
import { join } from "node:path"
import { Membership } from "../../protocol/Pair.ts"
import { Pairing, PairingState } from "../../services/tab/Pairing.ts"
import { expandHome } from "../network/identity/UserPath.ts"
import * as WholeFile from "../network/identity/WholeFile.ts"

export const fileName = "pair.json"
const fileBytesMax = 4_096

const File = Schema.parseJson(Schema.Struct({ hostless: Schema.Literal(1), membership: Membership }))

const inDirectory = (directory: string): Effect.Effect<PairingState> =>
  Effect.tryPromise(() => WholeFile.read(directory, fileName, fileBytesMax)).pipe(
    Effect.flatMap(Schema.decode(Schema.NullOr(File))),
    Effect.map((file) => file?.membership ?? null),
    Effect.catchAll(() =>
      Effect.as(
        Effect.logWarning(`${join(directory, fileName)} cannot be read, so this node waits for a tab to host.`),
        { _tag: "out" } as const
      )
    ),
    Effect.map((found) =>
      new PairingState(
        found,
        (membership) =>
          Effect.promise(() =>
            WholeFile.replace(directory, fileName, `${JSON.stringify({ hostless: 1, membership })}\n`)
          )
      )
    )
  )

export const layer = (dataDir: string | undefined): Layer.Layer<never> =>
  Layer.effect(
    Pairing,
    dataDir === undefined ? Effect.sync(() => new PairingState(null)) : inDirectory(expandHome(dataDir))
  )
