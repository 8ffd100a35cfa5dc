/**
 * The UDP port on which this node accepts thin clients, or null (the default) if it accepts none. The port is
 * advertised to peers and to clients that look for servers.
 */
import { Context } from "effect"

export class ClientPort extends Context.Reference<ClientPort>()("hostless/ClientPort", {
  defaultValue: (): number | null => null
}) {}
