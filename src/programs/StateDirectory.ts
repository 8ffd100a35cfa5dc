/** Where the program keeps its own state (XDG Base Directory Specification). */
import { Config, Effect, Option } from "effect"
import { homedir } from "node:os"
import { join } from "node:path"
import { expandHome } from "../layers/identity/UserPath.ts"

/** `hostless` in $XDG_STATE_HOME or ~/.local/state. */
export const stateDirectory: Effect.Effect<string> = Config.nonEmptyString("XDG_STATE_HOME").pipe(
  Config.option,
  Effect.orDie,
  // `homedir` throws for a user who has none, such as systemd's `DynamicUser`, so it is called only when it is needed.
  Effect.map(Option.getOrElse(() => join(homedir(), ".local", "state"))),
  Effect.map((state) => join(expandHome(state), "hostless"))
)
