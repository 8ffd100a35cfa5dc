/**
 * The URL of the page that this node shares with other machines, sent in the handshake. Null (the default) if it shares
 * none.
 */
import { Context } from "effect"

export class SharedPage extends Context.Reference<SharedPage>()("hostless/SharedPage", {
  defaultValue: (): string | null => null
}) {}
