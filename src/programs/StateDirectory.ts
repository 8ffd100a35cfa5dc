/** Where the program keeps its own state (XDG Base Directory Specification). */
import { Config, Effect } from "effect"
import { homedir } from "node:os"
import { join } from "node:path"
import { expandHome } from "../layers/identity/UserPath.ts"

/** `hostless` in $XDG_STATE_HOME or ~/.local/state. */
export const stateDirectory: Effect.Effect<string> = Config.nonEmptyString("XDG_STATE_HOME").pipe(
  Config.withDefault(join(homedir(), ".local", "state")),
  Effect.orDie,
  Effect.map((state) => join(expandHome(state), "hostless"))
)
