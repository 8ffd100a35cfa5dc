/** Logs the problems of a meeting's servers. A relay decides how many it has, so each gets only a few lines. */
import { SourceBuckets } from "../../core/admission/SourceBuckets.ts"
import type { IceStatus, RelayStatus } from "../../webrtc/Driver.ts"
import { sentenceOf } from "../../webrtc/IceCheck.ts"

/** The rate limit on the lines about one relay's failures, and separately on its notices. */
const lines = { perSecond: 1 / 600, burst: 5 }

const advice: Readonly<Record<NonNullable<RelayStatus["refusal"]>, string>> = {
  "rate-limited": "Backing off. If this continues, use another relay.",
  full: "Retrying.",
  blocked: "It is left alone for now. Use another relay.",
  clock: "This machine's clock is wrong. Correct its date and time.",
  other: "If nobody can join, use another relay.",
  invalid: "Correct the game's settings."
}

const problemOf = ({ detail, refusal, state, url }: RelayStatus): string =>
  refusal === undefined
    ? `Cannot reach the relay ${url}: ${detail}. Retrying. Players with another route are not affected.`
    : refusal === "invalid"
    ? `The relay ${url} is ignored: ${detail}. ${advice[refusal]}`
    : `The relay ${url} refused ${state === "failed" ? "the connection" : "a message"}: ${detail}. ${advice[refusal]}`

export class MeetingWarnings {
  private readonly allowances = new SourceBuckets(lines.perSecond, lines.burst)
  private readonly notices = new Map<string, string>()

  constructor(private readonly warn: (message: string) => void, private readonly nowMs: () => number) {}

  relay(status: RelayStatus, before: RelayStatus | undefined): void {
    const isSame = before?.state === status.state && before.refusal === status.refusal
    if (status.detail !== null && !isSame) this.limited(status.url, problemOf(status))
  }

  notice(url: string, text: string): void {
    if (this.notices.get(url) !== text) this.limited(`notices ${url}`, `Notice from the relay ${url}: ${text}`)
    this.notices.set(url, text)
  }

  ice({ credentials, problems = [] }: IceStatus, before: IceStatus | null): void {
    if (credentials?.state === "failed" && before?.credentials?.state !== "failed") {
      this.warn(`Cannot fetch TURN credentials: ${credentials.detail}. Retrying.`)
    }
    const known = new Set(before?.problems?.map(sentenceOf))
    const news = problems.map(sentenceOf).filter((sentence) => !known.has(sentence))
    if (news.length > 0) this.limited("ICE", news.join(" "))
  }

  private limited(source: string, message: string): void {
    if (this.allowances.take(source, 1, this.nowMs())) this.warn(message)
  }
}
