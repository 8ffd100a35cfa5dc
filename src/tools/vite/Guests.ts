/**
 * Lets other devices play. The nodes listen only on loopback, so a guest reaches them through the dev server's port. It gets
 * the players' key, and only the two routes that playing needs.
 */
import type { IncomingMessage, RequestListener } from "node:http"
import type { Socket } from "node:net"
import { refuse } from "../../layers/http/LimitedServer.ts"
import * as Guarded from "../../layers/network/sockets/Guarded.ts"
import { isSameOrigin, refuseUpgrade, urlOf } from "../../layers/network/sockets/RequestChecks.ts"
import * as BackendProxy from "./BackendProxy.ts"

export const path = "/@hostless/guest"

interface Target {
  readonly name: string
  readonly url: string
  readonly guestKey: string
}

export type Targets = (request: IncomingMessage) => ReadonlyArray<Target>

const refusal = "Other devices can only play here, from the dev server's own pages."

export const urlAt = ({ guestKey, name }: Target): string => `${path}/${name}/#key=${guestKey}`

/** The node's own URL for this request, if that is for `route`. `prefix` is what precedes the node's name. */
const targetOf = (targets: Targets, request: IncomingMessage, prefix: string, route: string): URL | null => {
  const node = targets(request).find(({ name }) => urlOf(request).pathname === `${prefix}/${name}/${route}`)
  return node !== undefined && isSameOrigin(request.headers) ? new URL(route, node.url) : null
}

/** A middleware for `path`. */
export const make = (targets: Targets): RequestListener => (request, response) => {
  const target = targetOf(targets, request, "", "api/admission")
  if (target === null) refuse(response, 403, refusal)
  else BackendProxy.forward(target, request, response)
}

/** A listener for a server's `upgrade` event. It ignores other paths, such as that of Vite's own socket. */
export const upgrade = (targets: Targets) => (request: IncomingMessage, socket: Socket, head: Buffer): void => {
  if (!request.url?.startsWith(`${path}/`)) return
  Guarded.adopt(socket)
  const target = targetOf(targets, request, path, "session")
  if (target === null) return refuseUpgrade(socket, "403 Refused", refusal)
  const headers = { ...BackendProxy.headersFor(target, request), connection: "upgrade", upgrade: "websocket" }
  const forwarded = Guarded.httpRequest(target.href, { headers, agent: false })
  socket.once("close", () => forwarded.destroy())
  forwarded.on("error", () => socket.destroy())
  forwarded.once("response", ({ statusCode }) => refuseUpgrade(socket, `${statusCode} Refused`, "The node refuses."))
  // No byte of the guest's reaches the node before this, or it could pass for a local request.
  forwarded.once("upgrade", (answer, inner, innerHead) => {
    Guarded.adopt(inner)
    const lines = Object.entries(answer.headers).map(([name, value]) => `${name}: ${value}\r\n`)
    socket.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join("")}\r\n`)
    for (const [from, to, first] of [[inner, socket, innerHead], [socket, inner, head]] as const) {
      to.setNoDelay().write(first)
      from.once("close", () => to.destroySoon()).pipe(to)
    }
  }).end()
}
