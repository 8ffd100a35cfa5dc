/** A running node's page, as commands ask it. */
import { Options } from "@effect/cli"
import {
  FetchHttpClient,
  HttpClient,
  type HttpClientError,
  HttpClientRequest,
  HttpClientResponse
} from "@effect/platform"
import { Duration, Effect, identity, type Scope } from "effect"
import { recordsIn } from "../core/trace/Merge.ts"
import { keyHeader } from "../layers/screens/Doorkeeper.ts"
import { Status } from "../protocol/Status.ts"
import { Told } from "../services/Told.ts"
import * as OptionChecks from "./OptionChecks.ts"
import * as RunningNodes from "./RunningNodes.ts"

/** The node does not answer as one. `detail` says what happened and what to do. */
export class NodePageError extends Told<NodePageError>()("NodePageError", {}) {}

/** Where the first node of a machine has its page, whoever runs it. */
const usualUrl = "http://127.0.0.1:8080"
const answerTimeoutMs = 5_000

export const urlOption = OptionChecks.optional(
  Options.text("url"),
  "URL",
  "the address that the node printed; by default the newest node that you run on this machine"
)

/** What a page has at a path, and its key, where the address is given as the node printed it. */
const urlOf = (
  given: string,
  path: string
): Effect.Effect<{ readonly url: URL; readonly key: string | null }, NodePageError> =>
  Effect.try({
    try: () => {
      const page = new URL(/^[a-z]+:\/\//i.test(given) ? given : `http://${given}`)
      if (page.protocol !== "http:") throw new Error("not HTTP")
      return { url: new URL(path, page), key: /^#key=([0-9a-f]+)$/.exec(page.hash)?.[1] ?? null }
    },
    catch: () =>
      new NodePageError({
        detail: `${
          JSON.stringify(given)
        } is no address of a page. Give --url one like ${usualUrl}, as the node printed it.`
      })
  })

const noAnswer = (url: URL, asked: boolean, why: string): NodePageError =>
  new NodePageError({
    detail: `No node answers at ${url.origin} (${why}). ` + (asked
      ? "Is it still running? Its first line of output is the address of its page."
      : "Start one with \"hostless play gather\", or name the address that a running one printed with --url.")
  })

const wrongAnswer = (url: URL, what: string): NodePageError =>
  new NodePageError({
    detail: `${url.origin} answers, but ${what}. Is it a hostless node of this version? `
      + "Name the address that a node printed with --url."
  })

/** What a failed `fetch` says, down to the socket's own word. */
const reasonOf = (cause: unknown): string => {
  const { cause: inner } = cause as { readonly cause?: unknown }
  const error = inner instanceof Error ? inner : cause
  return error instanceof Error ? error.message.split("\n")[0] || (error as NodeJS.ErrnoException).code || "?" : "?"
}

type Response = HttpClientResponse.HttpClientResponse

const text = (response: Response) => Effect.orElseSucceed(response.text, () => "")

/** Asks the node whose page is at `given`; without it, the newest that this user runs here, or this machine's first. */
const ask = <A>(
  given: string | undefined,
  path: string,
  say: (
    client: HttpClient.HttpClient,
    url: URL
  ) => Effect.Effect<Response, HttpClientError.HttpClientError, Scope.Scope>,
  hear: (response: Response, url: URL) => Effect.Effect<A, NodePageError, Scope.Scope>
): Effect.Effect<A, NodePageError> =>
  Effect.gen(function*() {
    const { key, url } = yield* urlOf(given ?? (yield* RunningNodes.all)[0] ?? usualUrl, path)
    const client = (yield* HttpClient.HttpClient).pipe(
      HttpClient.mapRequest(key === null ? identity : HttpClientRequest.setHeader(keyHeader, key))
    )
    const response = yield* say(client, url).pipe(
      Effect.mapError((error) => noAnswer(url, given !== undefined, reasonOf(error.cause))),
      Effect.timeoutFail({
        duration: Duration.millis(answerTimeoutMs),
        onTimeout: () => noAnswer(url, given !== undefined, `it was silent for ${answerTimeoutMs / 1000} s`)
      })
    )
    if (response.status === 401) return yield* new NodePageError({ detail: (yield* text(response)).trim() })
    if (response.status === 503) return yield* wrongAnswer(url, "its node is still starting: ask again in a moment")
    return yield* hear(response, url).pipe(
      Effect.timeoutFail({
        duration: Duration.millis(answerTimeoutMs),
        onTimeout: () => noAnswer(url, given !== undefined, "it stopped in the middle of its answer")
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
        () => wrongAnswer(url, "what it says is no status")
      ))

/** Has the node do what its operator decides. Fails with what it says against that. */
export const decide = (
  given: string | undefined,
  path: "api/drain" | "api/recover"
): Effect.Effect<void, NodePageError> =>
  ask(given, path, (client, url) => client.post(url), (response, url) =>
    response.status === 204
      ? Effect.void
      : response.status !== 403 && response.status !== 409
      ? oddStatus(url, response)
      : Effect.flatMap(text(response), (detail) => new NodePageError({ detail: detail.trim() })))

/** What the node and its peers have recorded; at least its own. */
export const trace = (given: string | undefined) =>
  ask(given, "api/trace", (client, url) => client.get(url), (response, url) =>
    response.arrayBuffer.pipe(
      Effect.map((body) => recordsIn(new Uint8Array(body))),
      Effect.filterOrFail((records) => records.length > 0),
      Effect.mapError(() =>
        new NodePageError({
          detail:
            `${url.origin} has no trace. Nodes of "hostless play" and "serve" keep one, unless they have --no-trace.`
        })
      )
    ))
