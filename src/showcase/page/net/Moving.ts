/** Moving to another node's page: handing the seat to that node before leaving, and collecting it on arrival. */
import { Effect, Schema } from "effect"
import { PageSession, Ticket } from "../../../protocol/Moving.ts"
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

const answerMsMax = 1_500

const decodeTicket = Schema.decodeUnknownPromise(Ticket)
const decodeSession = Schema.decodeUnknownPromise(PageSession)

const post = async (address: URL, payload: PageSession | typeof Ticket.Type, signal: AbortSignal): Promise<unknown> => {
  // Sent as plain text, which avoids a CORS preflight.
  const response = await fetch(address, { method: "POST", body: JSON.stringify(payload), cache: "no-store", signal })
  if (!response.ok) throw new Error(await response.text())
  return response.json()
}

const answered = <A>(ask: (signal: AbortSignal) => Promise<A>): Effect.Effect<A | null> =>
  Effect.tryPromise(ask).pipe(Effect.timeout(answerMsMax), Effect.orElseSucceed(() => null))

/** Whether another node's page responds. `no-cors` hides the body, which is not needed. */
const isAlive = (page: URL): Effect.Effect<boolean> =>
  Effect.map(
    answered((signal) => fetch(new URL("alive", page), { mode: "no-cors", cache: "no-store", signal })),
    (response) => response !== null
  )

/** Hands the seat to another node and returns the URL to navigate to, or null if that node does not accept it. */
export const leaveAt = (address: string, seat: PageSession["seat"]): Effect.Effect<string | null> =>
  Effect.gen(function*() {
    const page = new URL(address)
    const { key } = Place.secretsIn(page)
    page.hash = ""
    if (key === null || !/^https?:$/.test(page.protocol) || !(yield* isAlive(page))) return null
    const told = yield* answered(async (signal) =>
      decodeTicket(await post(new URL("move", page), { key, seat }, signal))
    )
    return told === null ? null : `${page.href}#ticket=${told.ticket}`
  })

/** Finds the page's key and seat: in the URL fragment, through the ticket in the fragment, or in this tab's storage. */
export const arrive = async (): Promise<Arrival> => {
  if (Place.isInSite) return { key: "", moved: null, carried: null }
  const shown = new URLSearchParams(location.hash.slice(1)).get("shown")
  const { key, ticket } = Place.arrive()
  const session = ticket === null ? null : await Effect.runPromise(
    answered(async (signal) => decodeSession(await post(Place.beside("arrive"), { ticket }, signal)))
  )
  if (session === null) return { key, moved: null, carried: null }
  Place.rememberKey(session.key)
  return { key: session.key, moved: session.seat, carried: fromText(shown) }
}

/** Adds what this page shows to the URL that `leaveAt` returned. */
export const withCarried = (address: string, carried: Carried): string => {
  const demo = Place.demoUrl()
  return `${address}&${new URLSearchParams({ ...(demo !== null && { demo }), shown: JSON.stringify(carried) })}`
}
