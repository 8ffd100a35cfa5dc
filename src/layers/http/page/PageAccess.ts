/**
 * Authorisation for the page's routes. The client's static files are public, since they are the same on every node.
 * Information about this node requires a key or a local user. Administrative actions require the owner's key or a local
 * user. Once an operator token is set, the status, the metrics and those actions require it or the owner's key.
 */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, Redacted } from "effect"
import { createHash } from "node:crypto"
import { type Invitation, playerKeyOf } from "../../../protocol/Invitation.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import {
  hasKey,
  hasOperatorToken,
  isAtThisMachine,
  isSecret,
  keyHeader,
  operatorTokenProblem
} from "../../network/sockets/RequestChecks.ts"

type Request = HttpServerRequest.HttpServerRequest

/**
 * Whether a request comes from a user on this machine. Behind a proxy every request looks local, so none is treated as
 * local.
 */
const isHere = ({ isProxied }: PageSocket, { headers, remoteAddress }: Request): boolean =>
  !isProxied && isAtThisMachine(Option.getOrElse(remoteAddress, () => ""), headers)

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

export const mayDecide = (socket: PageSocket, request: Request): boolean =>
  hasKey(request.headers, socket.ownKey) ||
  (socket.operatorToken === undefined
    ? isHere(socket, request)
    : hasOperatorToken(request.headers, socket.operatorToken))

const mayLook = (socket: PageSocket, request: Request): boolean => mayPlay(socket, request) || isHere(socket, request)

const isOperator = ({ operatorToken, ownKey }: PageSocket, { headers }: Request): boolean =>
  hasKey(headers, ownKey) || (operatorToken !== undefined && hasOperatorToken(headers, operatorToken))

const onlyOperators = HttpServerResponse.text(
  "Players sign in to this game, so this needs the operator token, or the key after the # in the address that the node "
    + "printed, in the header hostless-key.\n",
  { status: 401, headers: { "cache-control": "no-store" } }
)

export const wrongKey = HttpServerResponse.text(
  "The key is wrong or missing. It follows the # in the address that the node printed. Send it in the header "
    + "hostless-key.\n",
  { status: 401, headers: { "cache-control": "no-store" } }
)

/** How to authenticate on a node that has an operator token. */
export const needsToken = "The operator token is wrong or missing. Give it with --operator-token-file or " +
  "GAME_OPERATOR_TOKEN, or send the header \"Authorization: Bearer TOKEN\".\n"

const wrongToken = HttpServerResponse.text(needsToken, {
  status: 401,
  headers: { "cache-control": "no-store", "www-authenticate": "Bearer" }
})

/** It comes from the players' key, so all servers behind one router accept it. */
const sceneSecret = ({ key }: PageSocket): string => createHash("sha256").update(`scene ${key}`).digest("hex")

/**
 * A cookie that grants access to the scene's files and the rules, and nothing else. The browser fetches those itself,
 * without the page's key header. The cookie has no `Path`, so it applies below the URL that set it (RFC 6265, 5.1.4),
 * whatever prefix a proxy adds.
 */
export const sceneCookie = (socket: PageSocket): string =>
  `hostless-scene-${new URL(socket.page).port}=${sceneSecret(socket)}; HttpOnly; SameSite=Strict`

/** Route guards that answer 401 to unauthorised requests. */
export const make = (socket: PageSocket) => {
  const secret = sceneSecret(socket)
  const closed =
    (may: (request: Request) => boolean, refusal = wrongKey) => <E, R>(answer: Effect.Effect<typeof wrongKey, E, R>) =>
      Effect.flatMap(HttpServerRequest.HttpServerRequest, (request) => may(request) ? answer : Effect.succeed(refusal))
  const toLook = closed((request) => mayLook(socket, request))
  return {
    toLook,
    /** Lets a page of an allowed origin, such as the dev server's, call a route. It still needs the route's key. */
    forApps: <E, R>(answer: Effect.Effect<typeof wrongKey, E, R>) =>
      Effect.zipWith(
        HttpServerRequest.HttpServerRequest,
        answer,
        ({ headers: { origin } }, response) =>
          origin === undefined || socket.allowsOrigin?.(origin) !== true ? response : HttpServerResponse.setHeaders(
            response,
            { "access-control-allow-origin": origin, "access-control-allow-headers": keyHeader, vary: "origin" }
          )
      ),
    /** Guards information for operators. Players may read it only while there is no operator token. */
    toInspect: socket.operatorToken === undefined
      ? toLook
      : closed((request) => mayDecide(socket, request), wrongToken),
    /** Like `toInspect`, for a node with `Accounts`, where the players' key proves too little. */
    toOperate: closed((request) => isOperator(socket, request), onlyOperators),
    /** Guards the scene's files and the rules. */
    toLoad: closed((request) =>
      mayLook(socket, request) ||
      (request.headers["cookie"] ?? "").split("; ").some((one) =>
        isSecret(one.replace(/^hostless-scene-\d*=/, ""), secret)
      )
    )
  }
}
