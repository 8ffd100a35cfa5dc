/** Where a peer writes its desync reports: in the data directory if there is one, otherwise in the state directory. */
import { Effect, Layer, Option } from "effect"
import { join } from "node:path"
import { stateDirectory } from "../../layers/node/directory/StateDirectory.ts"
import * as DesyncReportsFiles from "../../layers/peer/journal/DesyncReportsFiles.ts"

export const layer = (dataDir: Option.Option<string>) =>
  Layer.unwrapEffect(
    Effect.map(stateDirectory, (own) => DesyncReportsFiles.layer(join(Option.getOrElse(dataDir, () => own), "desyncs")))
  )
