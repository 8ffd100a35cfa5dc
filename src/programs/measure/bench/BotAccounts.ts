/**
 * Reads bot logs, and compares the inputs that were sent and acknowledged with those that a room's state has applied.
 */
import { readFileSync } from "node:fs"
import { chainInput } from "../../../core/room/InputLedger.ts"
import type { Status } from "../../../protocol/Status.ts"

type Player = Status["players"][number]

export interface Account {
  readonly seat: number
  /** The number of the last acknowledged input. */
  readonly acknowledged: number
  /** How many acknowledgements the bot found wrong. */
  readonly disputed: number
  /** How many acknowledged inputs were undone when a partition healed, including those of earlier seats. */
  readonly undone: number
  /** The running hash after each input, starting with input 0. */
  readonly chain: ReadonlyArray<number>
}

interface Line {
  readonly _tag: string
  readonly seat: number
  readonly number: number
  readonly input: unknown
  readonly hash: number
  readonly verdict: string
}

/**
 * The account of a bot's current seat, or null if it never had one. A new seat starts a new account, which happens when
 * the bot's node played alone and its room was then replaced. A bot that keeps its seat in another lineage continues
 * from that lineage's record. A torn last line is ignored.
 */
export const read = (file: string): Account | null => {
  let undone = 0
  let account: { seat: number; acknowledged: number; disputed: number; chain: Array<number> } | null = null
  for (const text of readFileSync(file, "utf8").split("\n")) {
    let line: Line
    try {
      line = JSON.parse(text)
    } catch {
      continue
    }
    if (line._tag === "seated") {
      account = { seat: line.seat, acknowledged: 0, disputed: 0, chain: [0] }
    }
    if (account === null || account.seat !== line.seat) continue
    if (line._tag === "input" && line.number === account.chain.length) {
      account.chain.push(chainInput(account.chain.at(-1)!, line.number, line.input))
    } else if (line._tag === "rebased") {
      undone += Math.max(0, account.acknowledged - line.number)
      account.acknowledged = line.number
      account.chain.length = line.number
      account.chain.push(line.hash)
    } else if (line._tag === "acknowledged") {
      account.acknowledged = Math.max(account.acknowledged, line.number)
      if (line.verdict === "disputed") account.disputed++
    }
  }
  return account && { ...account, undone }
}

export interface Verdict {
  readonly checked: number
  /** Acknowledged, but not in the surviving state. */
  readonly lost: number
  /** Applied differently from how they were sent: twice, out of order or altered. */
  readonly doubled: number
}

/**
 * The status of a game with secrets has no hashes. Only the bot gets them there, with each acknowledgement, and it disputes a
 * wrong one.
 */
const isAsSent = ({ chain }: Account, { inputHash, lastInput }: Player): boolean =>
  inputHash === 0 ? lastInput < chain.length : chain[lastInput] === inputHash

/** Compares one bot's account with the state of its seat. */
export const compare = (account: Account, player: Player): Verdict => ({
  checked: account.acknowledged,
  lost: Math.max(0, account.acknowledged - player.lastInput),
  doubled: account.disputed + (isAsSent(account, player) ? 0 : 1)
})

/**
 * The account for a state that was read between two reads of the log: the inputs acknowledged before it and those sent
 * after it. Null if the bot got a new seat or lost inputs in between.
 */
export const around = (before: Account | null, after: Account | null): Account | null =>
  before === null || after === null || before.seat !== after.seat || before.undone !== after.undone
    ? null
    : { ...after, acknowledged: before.acknowledged }
