/** An HTTP client for a running node's API. */
import { Options } from "@effect/cli"
import * as FetchHttpClient from "@effect/platform/FetchHttpClient"
import * as HttpClient from "@effect/platform/HttpClient"
import type * as HttpClientError from "@effect/platform/HttpClientError"
import * as HttpClientRequest from "@effect/platform/HttpClientRequest"
import * as HttpClientResponse from "@effect/platform/HttpClientResponse"
import { Duration, Effect, identity, type Scope } from "effect"
import { recordsIn } from "../../core/diagnosis/trace/Merge.ts"
import { keyHeader } from "../../layers/network/sockets/RequestChecks.ts"
import { secretIn } from "../../protocol/LinkParameters.ts"
import { MemberList } from "../../protocol/Members.ts"
import { plainUrl } from "../../protocol/Pasted.ts"
import { RoomList } from "../../protocol/RoomList.ts"
import { Status } from "../../protocol/Status.ts"
import { DetailedError } from "../../services/node/DetailedError.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as OperatorToken from "./OperatorToken.ts"
import * as RunningNodes from "./RunningNodes.ts"

/** The node did not answer, or not as expected. `detail` says what happened and what to do. */
export class NodePageError extends DetailedError<NodePageError>()("NodePageError", {}) {}

/** The page of the first node on a machine, whichever user runs it. */
const usualUrl = "http://127.0.0.1:8080"
const answerTimeoutMs = 5_000

export const urlOption = OptionChecks.optional(
  Options.text("url"),
  "URL",
  "the address that the node printed (default: your newest node on this machine)"
)

/** Parses the address that a node printed. */
const pageOf = (given: string): Effect.Effect<URL, NodePageError> =>
  Effect.try({
    try: () => {
      const text = plainUrl(given)
      const page = new URL(/^[a-z]+:\/\//i.test(text) ? text : `http://${text}`)
      if (!/^https?:$/.test(page.protocol)) throw new Error("not HTTP")
      return page
    },
    catch: () =>
      new NodePageError({
        detail: `${
          JSON.stringify(given)
        } is not the address of a page. Give --url the address that the node printed, such as ${usualUrl}.`
      })
  })

const noAnswer = (url: URL, asked: boolean, why: string): NodePageError =>
  new NodePageError({
    detail: `No node answers at ${url.origin} (${why}). ` + (asked
      ? "Is it still running? Its first line of output is the address of its page."
      : "Start one with \"hostless play gather\", or give a running node's address with --url.")
  })

const wrongAnswer = (url: URL, what: string): NodePageError =>
  new NodePageError({
    detail: `${url.origin} answers, but ${what}. Is it a hostless node of this version? `
      + "Give --url the address that the node printed."
  })

/** The innermost reason for a failed `fetch`, usually the socket error. */
const reasonOf = (cause: unknown): string => {
  const { cause: inner } = cause as { readonly cause?: unknown }
  const error = inner instanceof Error ? inner : cause
  return error instanceof Error ? error.message.split("\n")[0] || (error as NodeJS.ErrnoException).code || "?" : "?"
}

type Response = HttpClientResponse.HttpClientResponse

const text = (response: Response) => Effect.orElseSucceed(response.text, () => "")

/** Sends a request to the node at `given`, or else to this user's newest node, or else to the machine's first node. */
const ask = <A>(
  given: string | undefined,
  path: string,
  send: (
    client: HttpClient.HttpClient,
    url: URL
  ) => Effect.Effect<Response, HttpClientError.HttpClientError, Scope.Scope>,
  read: (response: Response, url: URL) => Effect.Effect<A, NodePageError, Scope.Scope>,
  fallback = usualUrl
): Effect.Effect<A, NodePageError> =>
  Effect.gen(function*() {
    const named = yield* pageOf(given ?? (yield* RunningNodes.all)[0] ?? fallback)
    // The printed address may hold only the players' key. This user's own nodes have left the owner's in a file.
    const page = new URL((yield* RunningNodes.ownerLinkAt(named)) ?? named)
    const url = new URL(path, page)
    const key = /^[0-9a-f]+$/.exec(secretIn(page.hash, "key") ?? "")?.[0] ?? null
    const token = yield* OperatorToken.Sent
    const client = (yield* HttpClient.HttpClient).pipe(
      HttpClient.mapRequest(key === null ? identity : HttpClientRequest.setHeader(keyHeader, key)),
      HttpClient.mapRequest(token === undefined ? identity : HttpClientRequest.bearerToken(token))
    )
    const response = yield* send(client, url).pipe(
      Effect.mapError((error) => noAnswer(url, given !== undefined, reasonOf(error.cause))),
      Effect.timeoutFail({
        duration: Duration.millis(answerTimeoutMs),
        onTimeout: () => noAnswer(url, given !== undefined, `timed out after ${answerTimeoutMs / 1000} s`)
      })
    )
    if (response.status === 401) return yield* new NodePageError({ detail: (yield* text(response)).trim() })
    if (response.status === 503) return yield* wrongAnswer(url, "the node is still starting; try again in a moment")
    return yield* read(response, url).pipe(
      Effect.timeoutFail({
        duration: Duration.millis(answerTimeoutMs),
        onTimeout: () => noAnswer(url, given !== undefined, "the response was cut short")
      })
    )
  }).pipe(Effect.scoped, Effect.provide(FetchHttpClient.layer))

const oddStatus = (url: URL, { status }: Response) => wrongAnswer(url, `with HTTP status ${status}`)

export const status = (given: string | undefined): Effect.Effect<Status, NodePageError> =>
  ask(given, "api/status", (client, url) => client.get(url), (response, url) =>
    response.status !== 200
      ? oddStatus(url, response)
      : Effect.mapError(
        HttpClientResponse.schemaBodyJson(Status)(response),
        () => wrongAnswer(url, "the response is not a node status")
      ))

/**
 * Succeeds if the node's process answers. It needs no secret, so it also works where no key file can be written. The node is
 * then expected on `port`.
 */
export const alive = (given: string | undefined, port: number | undefined): Effect.Effect<void, NodePageError> =>
  ask(
    given,
    "alive",
    (client, url) => client.get(url),
    (response, url) => response.status === 204 ? Effect.void : oddStatus(url, response),
    port === undefined ? usualUrl : `http://127.0.0.1:${port}`
  )

/** The open rooms of the cluster. */
export const rooms = (given: string): Effect.Effect<RoomList, NodePageError> =>
  ask(given, "api/rooms", (client, url) => client.get(url), (response, url) =>
    Effect.mapError(
      HttpClientResponse.schemaBodyJson(RoomList)(response),
      () => wrongAnswer(url, "it does not list rooms")
    ))

/** The node's own reason for refusing an administrative request. */
const refusal = (response: Response, url: URL): Effect.Effect<never, NodePageError> =>
  response.status !== 403 && response.status !== 409
    ? oddStatus(url, response)
    : Effect.flatMap(text(response), (detail) => new NodePageError({ detail: detail.trim() }))

/** The members of the node's private cluster. */
export const members = (given: string | undefined): Effect.Effect<MemberList, NodePageError> =>
  ask(given, "api/members", (client, url) => client.get(url), (response, url) =>
    response.status !== 200
      ? refusal(response, url)
      : Effect.mapError(
        HttpClientResponse.schemaBodyJson(MemberList)(response),
        () => wrongAnswer(url, "the response is not a list of members")
      ))

/** Sends an operator's command to the node. Fails with the node's reason if it refuses. */
export const decide = (
  given: string | undefined,
  path: "api/drain" | "api/recover" | `api/${"members" | "voters"}/${string}`
): Effect.Effect<void, NodePageError> =>
  ask(
    given,
    path,
    (client, url) => client.post(url),
    (response, url) => response.status === 204 ? Effect.void : refusal(response, url)
  )

/** The trace records of the node and of the peers that answered it. */
export const trace = (given: string | undefined) =>
  ask(given, "api/trace", (client, url) => client.get(url), (response, url) =>
    response.arrayBuffer.pipe(
      Effect.map((body) => recordsIn(new Uint8Array(body))),
      Effect.filterOrFail((records) => records.length > 0),
      Effect.mapError(() =>
        new NodePageError({
          detail:
            `${url.origin} has no trace. Nodes started with "hostless play" or "hostless serve" record one unless --no-trace is given.`
        })
      )
    ))
