/** Where the program keeps its own state (XDG Base Directory Specification). */
import { Config, Effect, Option } from "effect"
import { homedir } from "node:os"
import { join } from "node:path"
import { expandHome } from "../../network/identity/UserPath.ts"

/**
 * `homedir` throws for a user who has none, such as a container's arbitrary user id. Such a user gets Debian's name for a
 * missing home, and so the same treatment as one whose home is read-only.
 */
const home = (): string => Option.getOrElse(Option.liftThrowable(homedir)(), () => "/nonexistent")

/** `hostless` in $XDG_STATE_HOME or ~/.local/state. */
export const stateDirectory: Effect.Effect<string> = Config.nonEmptyString("XDG_STATE_HOME").pipe(
  Config.option,
  Effect.orDie,
  Effect.map(Option.getOrElse(() => join(home(), ".local", "state"))),
  Effect.map((state) => join(expandHome(state), "hostless"))
)
