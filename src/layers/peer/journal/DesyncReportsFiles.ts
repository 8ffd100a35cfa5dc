/** `DesyncReports` stored in a directory. The last eight reports are kept. */
import { Clock, Effect, Layer } from "effect"
import { join } from "node:path"
import { extension } from "../../../core/diagnosis/replay/Replay.ts"
import { DesyncReports } from "../../../services/storage/DesyncReports.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import { diskAt } from "./JournalFiles.ts"

const filesMax = 8

/** Other files in the directory are the user's, and are never removed. */
const isReport = (name: string): boolean =>
  name.endsWith(extension) && /^\d+-\d+$/.test(name.slice(0, -extension.length))

export const layer = (directory: string): Layer.Layer<DesyncReports> =>
  Layer.succeed(DesyncReports, {
    keep: (replay) =>
      Effect.gen(function*() {
        const disk = yield* diskAt(expandHome(directory))
        const name = `${yield* Clock.currentTimeMillis}-${process.pid}${extension}`
        yield* disk.append(name, replay)
        const all = (yield* disk.list).map((file) => file.name).filter(isReport).sort()
        yield* Effect.forEach(all.slice(0, -filesMax), disk.remove)
        return join(directory, name)
      }).pipe(Effect.scoped, Effect.orElseSucceed(() => null)),
    retain: Effect.fnUntraced(function*(test: (replay: Uint8Array) => boolean) {
      const disk = yield* diskAt(expandHome(directory))
      for (const { name } of yield* disk.list) {
        if (isReport(name) && !test(yield* disk.read(name))) yield* disk.remove(name)
      }
    }, Effect.scoped)
  })
