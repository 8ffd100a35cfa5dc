/** Moving to another node's page: handing the seat to that node before leaving, and collecting it on arrival. */
import { Effect, Schema } from "effect"
import { type Claim, PageSession, Ticket } from "../../../protocol/Moving.ts"
import { type Carried, fromText } from "./Carried.ts"
import * as Place from "./Place.ts"

export interface Arrival {
  /** The key for this page's node, or an empty string if there is none. */
  readonly key: string
  /** The seat carried over from the previous page, if this page moved. */
  readonly moved: PageSession["seat"]
  /** What the previous page showed, if this page moved. */
  readonly carried: Carried | null
}

/** A node that has not answered by then counts as down. A slow link may be busy with views. */
const answerMsMax = 3_000
/** An arriving page has no other node to try. */
const arrivalMsMax = 20_000
const arrivalPauseMs = 1_000

const decodeTicket = Schema.decodeUnknownPromise(Ticket)
const decodeSession = Schema.decodeUnknownPromise(PageSession)

/** Resolves to null if the node refuses, and rejects if it may answer later. */
const post = async (address: URL, payload: PageSession | typeof Claim.Type, signal: AbortSignal): Promise<unknown> => {
  // Sent as plain text, which avoids a CORS preflight.
  const response = await fetch(address, { method: "POST", body: JSON.stringify(payload), cache: "no-store", signal })
  if (response.status >= 500 || response.status === 429) throw new Error(await response.text())
  return response.ok ? response.json() : null
}

/** Hands the seat to another node and returns the URL to navigate to, or null if that node does not accept it. */
export const leaveAt = (address: string, seat: PageSession["seat"]): Effect.Effect<string | null> =>
  Effect.gen(function*() {
    const page = new URL(address)
    const { key } = Place.secretsIn(page)
    page.hash = ""
    if (key === null || !/^https?:$/.test(page.protocol)) return null
    const { ticket } = yield* Effect.tryPromise(async (signal) =>
      decodeTicket(await post(new URL("move", page), { key, seat }, signal))
    )
    return `${page.href}#ticket=${ticket}`
  }).pipe(Effect.timeout(answerMsMax), Effect.orElseSucceed(() => null))

/** Asks until the node answers. Null if the ticket has expired. */
const redeem = ({ claimant, ticket }: Place.PendingArrival): Effect.Effect<PageSession | null> =>
  Effect.tryPromise((signal) => post(Place.beside("arrive"), { ticket, claimant }, signal)).pipe(
    Effect.timeout(arrivalMsMax),
    Effect.tapError(() => Effect.sleep(arrivalPauseMs)),
    Effect.eventually,
    Effect.flatMap((answer) => Effect.promise(() => decodeSession(answer).catch(() => null)))
  )

/** Finds the page's key and seat: in the URL fragment, through the ticket in the fragment, or in this tab's storage. */
export const arrive = async (): Promise<Arrival> => {
  if (Place.isInSite) return { key: "", moved: null, carried: null }
  const { key, pending } = Place.arrive()
  const session = pending && await Effect.runPromise(redeem(pending))
  if (pending === null || session === null) return { key, moved: null, carried: null }
  Place.rememberKey(session.key)
  return { key: session.key, moved: session.seat, carried: fromText(pending.shown) }
}

/** Adds what this page shows to the URL that `leaveAt` returned. */
export const withCarried = (address: string, carried: Carried): string => {
  const demo = Place.demoUrl()
  return `${address}&${new URLSearchParams({ ...(demo !== null && { demo }), shown: JSON.stringify(carried) })}`
}
