/**
 * Authorisation for the page's routes. The client's static files are public, since they are the same on every node.
 * Playing requires the players' key. The status, the metrics and administration require the owner's key or the operator
 * token. A request's address proves nothing, because a proxy or tunnel makes every request look local.
 */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Redacted } from "effect"
import { createHash } from "node:crypto"
import { type Invitation, playerKeyOf } from "../../../protocol/Invitation.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import {
  hasKey,
  hasOperatorToken,
  isSecret,
  keyHeader,
  operatorTokenProblem
} from "../../network/sockets/RequestChecks.ts"

type Request = HttpServerRequest.HttpServerRequest

/** The keys that let their holder play. */
export const keysOf = (
  { key, ownKey, playerKey }: Pick<PageSocket, "key" | "ownKey" | "playerKey">
): ReadonlyArray<string> => playerKey === undefined ? [key, ownKey] : [key, ownKey, Redacted.value(playerKey)]

/** Why the backend token cannot be used, as the rest of a sentence, or null if it can or if there is none. */
export const backendTokenProblem = (
  secrets: Pick<PageSocket, "backendToken" | "operatorToken"> & { readonly invitation?: Invitation | undefined },
  keys: ReadonlyArray<string>
): string | null => {
  const { backendToken, invitation, operatorToken } = secrets
  if (backendToken === undefined) return null
  const others = {
    "the operator token": [operatorToken],
    "a key of the page": keys,
    "the invitation or its player key": invitation ? [invitation, playerKeyOf(invitation)].map(Redacted.value) : []
  }
  const isSame = (other: string | undefined): boolean => other?.toLowerCase() === backendToken.toLowerCase()
  const [name] = Object.entries(others).find(([, values]) => values.some(isSame)) ?? []
  return name === undefined
    ? operatorTokenProblem(backendToken)
    : `is the same as ${name}, whose holders must not get its rights. Choose a different token.`
}

export const mayPlay = (socket: PageSocket, { headers }: Request): boolean => hasKey(headers, ...keysOf(socket))

/** Whether the caller may read the status and administer the node. */
export const mayDecide = ({ operatorToken, ownKey }: PageSocket, { headers }: Request): boolean =>
  hasKey(headers, ownKey) || hasOperatorToken(headers, operatorToken)

export const wrongKey = HttpServerResponse.text(
  "The key is wrong or missing. It follows the # in the address that the node printed. Send it in the header "
    + "hostless-key.\n",
  { status: 401, headers: { "cache-control": "no-store" } }
)

/** The response to a caller who is not an operator. It says how to become one. */
export const operatorRefusal = ({ operatorToken }: PageSocket): string =>
  operatorToken === undefined
    ? "This needs the owner's key or the operator token, and this node has no operator token. Use the owner's link, run "
      + "the command as the node's user on its machine, or restart the node with GAME_OPERATOR_TOKEN and send that.\n"
    : "The operator token is wrong or missing. Give it with --operator-token-file or GAME_OPERATOR_TOKEN, or send the "
      + "header \"Authorization: Bearer TOKEN\".\n"

/** It comes from the players' key, so all servers behind one router accept it. */
const sceneSecret = ({ key }: PageSocket): string => createHash("sha256").update(`scene ${key}`).digest("hex")

/**
 * A cookie that grants access to the scene's files and the rules, and nothing else. The browser fetches those itself,
 * without the page's key header. The cookie has no `Path`, so it applies below the URL that set it (RFC 6265, 5.1.4),
 * whatever prefix a proxy adds.
 */
export const sceneCookie = (socket: PageSocket): string =>
  `hostless-scene-${new URL(socket.page).port}=${sceneSecret(socket)}; HttpOnly; SameSite=Strict`

/**
 * Lets a page of an allowed origin, such as another node's or the dev server's, send its key and read the response. A route
 * that sets these headers itself keeps its own.
 */
export const withCors = (
  socket: PageSocket,
  { headers, method }: Request,
  response: HttpServerResponse.HttpServerResponse
): HttpServerResponse.HttpServerResponse => {
  const { origin } = headers
  const isAsked = origin !== undefined && (method === "OPTIONS" || keyHeader in headers)
  if (!isAsked || "access-control-allow-origin" in response.headers || socket.allowsOrigin?.(origin) !== true) {
    return response
  }
  return HttpServerResponse.setHeaders(response, {
    "access-control-allow-origin": origin,
    "access-control-allow-headers": `${keyHeader}, content-type`,
    vary: [response.headers["vary"] ?? [], "origin"].flat().join(", ")
  })
}

/** Route guards that answer 401 to unauthorised requests. */
export const make = (socket: PageSocket) => {
  const secret = sceneSecret(socket)
  const closed =
    (may: (request: Request) => boolean, refusal = wrongKey) => <E, R>(answer: Effect.Effect<typeof wrongKey, E, R>) =>
      Effect.flatMap(HttpServerRequest.HttpServerRequest, (request) => may(request) ? answer : Effect.succeed(refusal))
  const notOperator = HttpServerResponse.text(operatorRefusal(socket), {
    status: 401,
    headers: { "cache-control": "no-store", "www-authenticate": "Bearer" }
  })
  return {
    /** Guards information for players. */
    toLook: closed((request) => mayPlay(socket, request)),
    /** Guards information for operators. */
    toInspect: closed((request) => mayDecide(socket, request), notOperator),
    /** Guards the scene's files and the rules. */
    toLoad: closed((request) =>
      mayPlay(socket, request) ||
      (request.headers["cookie"] ?? "").split("; ").some((one) =>
        isSecret(one.replace(/^hostless-scene-\d*=/, ""), secret)
      )
    )
  }
}
