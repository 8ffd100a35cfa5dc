/** The command that joins this node's game from another computer. The page shows it in its invitation dialog. */
import { Context } from "effect"

export class JoinCommand extends Context.Reference<JoinCommand>()("hostless/JoinCommand", {
  /** Null makes the page derive a command from the game and the cluster name. */
  defaultValue: (): string | null => null
}) {}
