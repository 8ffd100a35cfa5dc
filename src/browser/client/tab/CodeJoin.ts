/** The guest's side of joining by code (see `core/tab/CodeCheck`). */
import { randomBytes } from "@noble/hashes/utils.js"
import * as Envelope from "../../../core/network/noise/Envelope.ts"
import { keyBytes, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
import { agree, type Agreement, commitmentOf, meetingOf } from "../../../core/tab/CodeCheck.ts"
import { codeLifeMs } from "../../../core/tab/Doorkeeper.ts"
import { wordsOf } from "../../../core/tab/PictureWords.ts"
import { CodeMessage } from "../../../protocol/Party.ts"
import { parseCode } from "../../../protocol/Unlisted.ts"
import { repeat } from "../../webrtc/Clock.ts"
import { ClientError } from "../ClientError.ts"
import { type CodePlace, isOnline } from "./CodeOffer.ts"
import * as Topic from "./Topic.ts"

const problems = {
  malformed: ["invalid", "A code has six letters and digits."],
  unknown: [
    "key",
    "Nobody is showing this code. It has a typing error or has expired, or its player is in another app."
  ],
  expired: ["key", "This code has expired, or its player has closed it. Ask for a new one."],
  attempts: ["busy", "This code has been tried too often. Ask for a new one."],
  declined: ["refused", "The other player did not admit you."],
  offline: ["unreachable", "The meeting server is not responding, so the code cannot be checked."],
  cancelled: ["cancelled", "The connection attempt was cancelled."]
} as const

export type CodeProblem = keyof typeof problems

export const errorOf = (problem: CodeProblem): ClientError =>
  new ClientError(problems[problem][0], problems[problem][1])

export interface Attempt {
  readonly code: string
  readonly name: string | null
  readonly onCheck: (check: string, words: string) => void
  /** If it is set, it is called when nobody answers, and the attempt continues in case the code's tab is only away. */
  readonly onSilence?: (problem: "offline" | "unknown") => void
  readonly signal?: AbortSignal | undefined
}

const repeatEveryMs = 2_000
/** Gives up after this many messages without an answer. Counting messages excuses a guest that was frozen. */
const unansweredMax = 5
/** The same for a tab that may be away, such as to compare the pictures in a messenger. It gets a minute to reconnect. */
const unansweredWhileAwayMax = (codeLifeMs + 60_000) / repeatEveryMs

/** Resolves to the fragment of the game's link. It never tries again by itself, because each attempt is a guess. */
export const joinByCode = (
  { game, page: { clock, meeting }, relays }: CodePlace,
  { code: typed, name, onCheck, onSilence, signal }: Attempt
): Promise<{ readonly fragment: string } | CodeProblem> =>
  new Promise((resolve) => {
    const code = parseCode(typed)
    if (code === null || signal?.aborted) return resolve(code === null ? "malformed" : "cancelled")
    const keyPair = keyPairOf(randomBytes(keyBytes))
    const attempt = commitmentOf(keyPair.publicKey, name)
    let agreement = null as Agreement | null
    let unanswered = 0

    const end = (result: Parameters<typeof resolve>[0]): void => {
      stopRepeating()
      topic.close()
      resolve(result)
    }
    const send = (): void =>
      topic.send(
        agreement === null
          ? { _tag: "knock", attempt }
          : { _tag: "reveal", attempt, publicKey: keyPair.publicKey, name },
        attempt
      )
    const hear = (message: CodeMessage): void => {
      if (message.attempt !== attempt || message._tag === "knock" || message._tag === "reveal") return
      unanswered = 0
      if (message._tag === "refused") return end(message.reason)
      if (message._tag === "key" && agreement === null) {
        agreement = agree(keyPair, message.publicKey, attempt, message.publicKey)
        if (agreement === null) return
        send()
        onCheck(agreement.check, wordsOf(agreement.check, globalThis.navigator?.languages))
      } else if (message._tag === "admitted" && agreement !== null) {
        const plain = Envelope.open(agreement.key, message.sealed)
        if (plain !== null) end({ fragment: new TextDecoder().decode(plain) })
      }
    }
    const topic = Topic.join(meeting(relays), meetingOf(game, code), CodeMessage, { message: hear, connected: send })
    const stopRepeating = repeat(clock, repeatEveryMs, () => {
      const problem = isOnline(relays, topic) ? "unknown" : "offline"
      if (++unanswered === unansweredMax && agreement === null) (onSilence ?? end)(problem)
      if (unanswered < unansweredWhileAwayMax) send()
      else end(agreement !== null && problem === "unknown" ? "expired" : problem)
    })
    signal?.addEventListener("abort", () => end("cancelled"))
    send()
  })
