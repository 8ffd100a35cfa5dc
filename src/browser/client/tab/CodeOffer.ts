/** Shows a short code, and admits the guests who give it (see `core/tab/CodeCheck`). */
import { randomBytes } from "@noble/hashes/utils.js"
import { meetingOf } from "../../../core/tab/CodeCheck.ts"
import { CodeClock } from "../../../core/tab/CodeClock.ts"
import { codeLifeMs, Doorkeeper } from "../../../core/tab/Doorkeeper.ts"
import { wordsOf } from "../../../core/tab/PictureWords.ts"
import { CodeMessage } from "../../../protocol/Party.ts"
import { createCode } from "../../../protocol/Unlisted.ts"
import { repeat } from "../../webrtc/Clock.ts"
import type { Page } from "./Page.ts"
import * as Topic from "./Topic.ts"

/** A guest who has given the code. */
export interface CodeGuest {
  /** The name that the guest has given. Anybody can give any name. */
  readonly name: string | null
  /** Three emoji. Admit the guest only if their screen shows the same. */
  readonly check: string
  /** The names of the emoji in the browser's language, such as `dog, moon, key`. */
  readonly words?: string
  readonly admit: () => void
  readonly decline: () => void
}

export interface CodeOffer {
  /** Such as `K7M-4QX`. */
  readonly code: string
  /** Set once the code takes no new guests: after ten minutes online, or after eight attempts that were not admitted. */
  readonly end: "expired" | "attempts" | null
  readonly guests: ReadonlyArray<CodeGuest>
}

/** Where the players of a game meet by code. */
export interface CodePlace {
  readonly page: Pick<Page, "clock" | "meeting">
  readonly relays: ReadonlyArray<string>
  readonly game: string
}

/** Tabs of one browser need no relay. */
export const isOnline = (relays: CodePlace["relays"], topic: Topic.Topic<CodeMessage>): boolean =>
  relays.length === 0 || topic.relays().some(({ detail, state }) => state === "connected" && !detail)

const checkEveryMs = 1_000
/** A code that has ended still answers for this long, so that its guests learn the outcome. */
const lingerMs = 10_000

/** `link` gives the link to pass on. Calls the listener now and after each change. Returns a function that ends the code. */
export const offerCode = (
  { game, page: { clock, meeting }, relays }: CodePlace,
  link: () => string,
  listener: (offer: CodeOffer) => void
): () => void => {
  const code = createCode(randomBytes)
  const keeper = new Doorkeeper(randomBytes, codeLifeMs)
  const age = new CodeClock(clock.dateMs())
  const ageMs = (): number => age.ageMs(clock.dateMs(), isOnline(relays, topic))
  let reported = ""
  let isClosed = false
  const send = (message: CodeMessage | null): void => {
    if (message !== null) topic.send(message, message.attempt)
    const decide = (attempt: string, isAdmitted: boolean) => (): void =>
      send(keeper.decide(attempt, isAdmitted ? link().replace(/^[^#]*/, "") : null, ageMs()))
    const guests = keeper.guests(ageMs()).map(({ attempt, check, name }): CodeGuest => (
      {
        name,
        check,
        words: wordsOf(check, globalThis.navigator?.languages),
        admit: decide(attempt, true),
        decline: decide(attempt, false)
      }
    ))
    const offer = { code, end: keeper.endAt(ageMs()), guests }
    const text = JSON.stringify(offer)
    if (!isClosed && text !== reported) {
      reported = text
      listener(offer)
    }
    if (offer.end === "expired") close()
  }
  const topic = Topic.join(meeting(relays), meetingOf(game, code), CodeMessage, {
    message: (message) => send(keeper.hear(message, ageMs()))
  })
  const stopLooking = repeat(clock, checkEveryMs, () => send(null))
  const close = (): void => {
    if (isClosed) return
    isClosed = true
    keeper.close()
    stopLooking()
    clock.after(lingerMs, topic.close)
  }
  send(null)
  return close
}

/** Like `offerCode`, for codes that end with their node. */
export const offerWhile =
  (place: CodePlace, ended: Promise<unknown>) =>
  (listener: (offer: CodeOffer) => void, link: () => string): () => void => {
    const close = offerCode(place, link, listener)
    void ended.then(close)
    return close
  }
