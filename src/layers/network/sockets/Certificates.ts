/** Checks of a server's TLS certificate, for connections that a driver has opened. */
import type { Duplex } from "node:stream"
import { checkServerIdentity, TLSSocket } from "node:tls"

/** Returns an error if the certificate was not issued for this host name. */
export const nameMismatch: typeof checkServerIdentity = checkServerIdentity

/** Why the connection does not prove that the server is `name`, or null if it does. */
export const whyUnverified = (connection: Duplex, name: string): string | null => {
  if (!(connection instanceof TLSSocket)) return "the connection is not encrypted"
  if (!connection.authorized) return String(connection.authorizationError)
  return nameMismatch(name, connection.getPeerCertificate())?.message ?? null
}
