/** Parses broker URLs, keeping the credentials separate from the printable name. */
import { Redacted } from "effect"

export type Protocol = "amqp" | "nats"

export interface BrokerUrl {
  readonly protocol: Protocol
  readonly host: string
  readonly port: number
  readonly user: string | null
  readonly password: Redacted.Redacted | null
  /** The token of `nats://TOKEN@host`. */
  readonly token?: Redacted.Redacted
  /** True for `amqps://` and `tls://`, which require TLS. `nats://` uses TLS if the server offers it. */
  readonly tls?: boolean
  /** The AMQP virtual host; `/` if the URL has none. */
  readonly vhost: string
  /** The URL without credentials, for messages and logs. */
  readonly name: string
}

const schemes: Readonly<Record<string, { readonly protocol: Protocol; readonly port: number; readonly tls?: true }>> = {
  amqp: { protocol: "amqp", port: 5_672 },
  amqps: { protocol: "amqp", port: 5_671, tls: true },
  nats: { protocol: "nats", port: 4_222 },
  tls: { protocol: "nats", port: 4_222, tls: true }
}

const pattern = /^(amqps?|nats|tls):\/\/(?:([^/?#]*)@)?(\[[0-9a-f:.]+\]|[a-z0-9._-]+)(?::(\d{1,5}))?(?:\/([^/?#]*))?$/i

/**
 * Parses `amqp://user:password@host:port/vhost`, `nats://user:password@host:port` or `nats://token@host:port`, or the same
 * with `amqps://` and `tls://`. Returns null for anything else.
 */
export const parse = (text: string): BrokerUrl | null => {
  const found = text.length > 1_024 ? null : pattern.exec(text.trim())
  if (found === null) return null
  const [, written, credentials, host, portText, vhostText] = found
  const scheme = written!.toLowerCase()
  const { port: usualPort, protocol, tls } = schemes[scheme]!
  const port = portText === undefined ? usualPort : Number(portText)
  if (port < 1 || port > 65_535 || (protocol === "nats" && vhostText !== undefined && vhostText !== "")) return null
  try {
    const [user, ...rest] = (credentials ?? "").split(":")
    const isToken = protocol === "nats" && user !== "" && rest.length === 0
    const vhost = decodeURIComponent(vhostText ?? "")
    return {
      protocol,
      host: host!.replace(/^\[|\]$/g, ""),
      port,
      user: credentials === undefined || isToken ? null : decodeURIComponent(user!),
      password: rest.length === 0 ? null : Redacted.make(decodeURIComponent(rest.join(":"))),
      ...(isToken && { token: Redacted.make(decodeURIComponent(user!)) }),
      ...(tls && { tls }),
      vhost: vhost === "" ? "/" : vhost,
      name: `${scheme}://${host}:${port}${vhost === "" || vhost === "/" ? "" : `/${vhostText}`}`
    }
  } catch {
    return null
  }
}
