/** Applies batches of actions to a room, and keeps the receipts that make them exactly-once (see `protocol/Action`). */
import {
  type Actor,
  type Batch,
  reasonLengthMax,
  type Receipt,
  type Receipts,
  receiptsMax,
  type Request,
  type Result
} from "../../protocol/Action.ts"
import type { EventOf, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Seq, TokenHash } from "../../protocol/Ids.ts"
import { RoomOptions } from "../../protocol/Match.ts"
import { check, fitsExactly, problemsBy } from "../data/ClientValues.ts"
import { hash, isEqual } from "../data/StateHash.ts"
import { type Applying, around, callIn, withResult } from "./Applying.ts"
import { isFinished } from "./BackendRecord.ts"
import { hashOfAccount, isBanned } from "./Bans.ts"
import { moveOf } from "./context/RuleNames.ts"
import * as Match from "./Match.ts"
import { isWaitingRoom, partyMax } from "./queue/Lineups.ts"
import type { AnyRules, Spectator, Transition } from "./Rules.ts"
import { type ActionChecks, sendableBy } from "./SendableAction.ts"
import { callPublicly } from "./Trail.ts"
import { lateness } from "./Turns.ts"

/** Limits the size of a room's state: its receipts hold at most this many reasons in all. */
const refusalsMax = 1_024

/** The receipts of a room that event `seq` opened. A batch from before that may have been applied in its predecessor. */
export const noReceipts = (seq: Seq): Receipts => ({ kept: [], forgottenUpTo: seq })

const including = ({ forgottenUpTo, kept }: Receipts, receipt: Receipt): Receipts => {
  const all = [...kept.filter(({ sender }) => sender !== receipt.sender), receipt]
  let refusals = all.reduce((sum, one) => sum + one.refusals.length, 0)
  let dropped = 0
  while (all.length - dropped > receiptsMax || refusals > refusalsMax) refusals -= all[dropped++]!.refusals.length
  return { kept: all.slice(dropped), forgottenUpTo: all[dropped - 1]?.seq ?? forgottenUpTo }
}

/**
 * Tells a repeat from another batch with the same number. It covers `since`, because a program that has restarted may
 * well make the same move again. The actions must be in normal form, and not parsed yet.
 */
export const digestOf = ({ actions, since }: Pick<Batch, "actions" | "since">): number => hash([since, actions])

const reusedNumber = "This client has already used this batch number for another batch. " +
  "Make a new clientId whenever the program starts, and repeat a batch unchanged."

/** The result of a batch whose sender has already had this number, or a higher one, applied. */
const resultBy = (receipt: Receipt, seq: Seq, batch: Batch & Pick<Request, "digest">): Result => {
  const { number, since } = batch
  const unknown = { number, seq, refusals: null }
  const repeated = { number, seq: receipt.seq, refusals: receipt.refusals }
  // A repeat was first sent before the receipt's event, unless a rollback or an import has renumbered the log.
  const isLater = since >= receipt.seq
  if (number < receipt.number) return isLater ? refusing(batch, reusedNumber) : unknown
  if (receipt.digest === undefined) return isLater ? unknown : repeated
  return receipt.digest === (batch.digest ?? digestOf(batch)) ? repeated : refusing(batch, reusedNumber)
}

/**
 * The result of a batch, or null if it is still to be applied. A batch whose receipt may have been dropped has an unknown
 * result. One from before a seal is refused, because its sender may have been told that the seal has cancelled it.
 */
export const resultOf = (
  { receipts, seq, unsealedAt = 0 as Seq }: RoomState,
  sender: TokenHash,
  batch: Batch & Pick<Request, "digest">
): Result | null => {
  const { number, since } = batch
  const receipt = receipts?.kept.find((one) => one.sender === sender)
  if (receipt !== undefined && number <= receipt.number) return resultBy(receipt, seq, batch)
  if (receipt === undefined && since < (receipts?.forgottenUpTo ?? 0)) return { number, seq, refusals: null }
  return since < unsealedAt ? refusing(batch, "An update of the game interrupted this action.") : null
}

/** Why this game refuses all actions of a player or spectator, or null. Such batches never enter the log. */
export const refusalOf = (rules: AnyRules, isSpectator: boolean): string | null => {
  if (rules.Action === undefined) return "This game has no moves."
  return isSpectator && !rules.has.spectatorMoves ? "Spectators cannot act in this game." : null
}

/** The result of a batch that is refused as a whole, without entering the log. */
export const refusing = ({ actions, number, since }: Batch, reason: string): Result => ({
  number,
  seq: since,
  refusals: actions.map((_, index) => [index, reason.slice(0, reasonLengthMax)])
})

/** The parts of a game that decide which actions can be sent. */
export interface ActionRules {
  readonly Action?: AnyRules["Action"] | undefined
  readonly actionBytesMax?: number | undefined
  readonly parsing?: AnyRules["parsing"]
}

export const checksOf = ({ Action, actionBytesMax }: ActionRules): ActionChecks => ({
  problemOf: Action && problemsBy(Action),
  bytesMax: actionBytesMax
})

/** `sendableBy` with the game's own checks. */
export const sendable = (action: unknown, rules: ActionRules): ReturnType<typeof sendableBy> =>
  sendableBy(action, checksOf(rules))

/** It becomes part of the room's state, so it must not change. */
export const notAnAction = "The action does not match the game's Action schema."

/** An action in normal form as the rules get it. Call it once, before the action enters a log or is predicted. */
export const parsed = ({ parsing }: Pick<ActionRules, "parsing">, action: unknown): unknown =>
  parsing === undefined ? action : parsing.parse(action)

/** Whether the rules may get this action of a log. */
export const isAction = ({ Action, parsing }: AnyRules, action: unknown): boolean =>
  Action !== undefined && fitsExactly(parsing?.Logged ?? Action, action)

export const isInLobby = ({ match }: RoomState): boolean => match !== null && !Match.isOn(match)

interface Sender {
  readonly by: Actor
  readonly spectator?: Spectator
}

const senderOf = ({ account, batch, by }: EventOf<"actions">): Sender =>
  typeof by === "number" || batch === undefined
    ? { by }
    : { by, spectator: { account: account ?? null, hash: account ? hashOfAccount(account.id) : batch.sender } }

/** A ban takes effect at the end of its event, but already stops the rest of the batch. */
const isRemoved = (state: Applying, hash: TokenHash): boolean =>
  isBanned(state, hash) || state.commands?.some((command) => command._tag === "ban" && command.hash === hash) === true

/** The result of the rules, or why they do not get the move. The reasons become part of the room's state, so they must not change. */
const attempt = (
  rules: AnyRules,
  state: Applying,
  { by, spectator }: Sender,
  action: unknown,
  seen?: Seq
): Transition | string => {
  const { moderation, seats } = state
  if (!isAction(rules, action)) return notAnAction
  if (isFinished(state)) return "The match is over."
  if (state.commands?.some(({ _tag }) => _tag === "close")) return "The room is closed."
  if (typeof by === "string") {
    if (moderation?.isLocked === true) return "The moderator has locked this room."
    if (spectator !== undefined && isRemoved(state, spectator.hash)) return "You have been removed from this room."
    return rules.has.spectatorMoves
      ? callIn(rules, state, "move", action, by, ...spectator ? [spectator] as const : [] as const)
      : "You are not playing in a match."
  }
  if (!seats.some(({ seat }) => seat === by)) return "You have no seat in this room."
  if (moderation?.muted.includes(by) === true) return "The moderator has muted you."
  if (isInLobby(state)) return callIn(rules, state, "move", action, by)
  const late = seen === undefined ? null : lateness(state, rules.moves[moveOf(action)]?.scope ?? "room", seen)
  return late ?? callPublicly(rules, state, ["move", action, by])
}

/** Ends a match that the game's new state has decided. */
export const unlessOver = (rules: AnyRules, state: Applying): Applying =>
  state.match?.stage === "playing" && rules.outcome(state.game).over
    ? { ...state, match: Match.over(state.match) }
    : state

/** The room's options after this change, or null if they are invalid. */
const accepted = (rules: AnyRules, { options }: RoomState, change: object): RoomOptions | null => {
  const checked = check("set of options", { ...options, ...change }, rules.match!.Options)
  return typeof checked !== "string" && fitsExactly(RoomOptions, checked.value) ? checked.value as RoomOptions : null
}

/**
 * The options of an invalid change that are invalid by themselves, or else all of them. The schema's own message would
 * depend on a node's version of Effect, and a refusal is part of the room's state.
 */
const toBlame = (
  rules: AnyRules,
  state: RoomState,
  change: Readonly<Record<string, unknown>>
): ReadonlyArray<string> => {
  const names = Object.keys(change).sort()
  const invalid = names.filter((name) => accepted(rules, state, { [name]: change[name] }) === null)
  return invalid.length > 0 ? invalid : names
}

/** Applies the options that a move or a timer of the lobby has set, or returns the reason for refusing them. */
export const withOptions = (rules: AnyRules, state: Applying): Applying | string => {
  const { commands = [], match, seats } = state
  const changes = commands.flatMap((command) => command._tag === "options" ? [command.options] : [])
  if (changes.length === 0) return state
  if (state.lineup !== undefined && !state.lineup.isDisbanded) return "The queue has chosen this room's options."
  const changed = Object.assign({}, ...changes)
  const options = accepted(rules, state, changed)
  if (options === null) return `The game does not accept these options: ${toBlame(rules, state, changed).join(", ")}.`
  const { max, min } = rules.match!.players(options)
  if (seats.length > (isWaitingRoom(rules, state) && !state.lineup ? partyMax(rules, options) : max)) {
    return "The room has too many players for these options."
  }
  if (match!.stage === "starting" && match!.players.length < min) return "The match is already starting."
  const next = { ...state, options, commands: commands.filter(({ _tag }) => _tag !== "options") }
  const isChanged = state.dated !== undefined && !isEqual(options, state.options)
  return { ...next, match: isChanged ? Match.reopened(match!) : Match.considered(match!, around(rules, next)) }
}

/** The room after one action, or the reason for refusing it. */
const after = (rules: AnyRules, state: Applying, sender: Sender, action: unknown, seen?: Seq): Applying | string => {
  const result = attempt(rules, state, sender, action, seen)
  if (typeof result === "string") return result
  if (result.refusal !== null) return result.refusal
  const next = withResult(state, result)
  return typeof sender.by === "number" && isInLobby(state) ? withOptions(rules, next) : unlessOver(rules, next)
}

/** Marks an action as one that the rules must not get. */
export const withFailed = <Taken extends Pick<EventOf<"actions">, "actions" | "failed">>(
  taken: Taken,
  index: number
): Taken => ({
  ...taken,
  actions: taken.actions.map((action, at) => at === index ? { "hostless/failed": true } : action),
  failed: [...taken.failed ?? [], [index, taken.actions[index]]]
})

/** Half a surrogate pair would not survive encoding, and the nodes' states would differ. */
export const storedReason = (reason: string): string => reason.slice(0, reasonLengthMax).replace(/\p{Surrogate}/gu, "")

/** The room after a batch. Throws if the game's rules do. */
export const apply = (
  rules: AnyRules,
  { retried: _retried, ...before }: RoomState,
  event: EventOf<"actions">
): Applying => {
  const { actions, batch, failed, limited, seen, seq } = event
  const sender = senderOf(event)
  const refusals: Array<readonly [number, string]> = []
  const state = actions.reduce((now: Applying, action, index) => {
    const next = now.suspended !== undefined
      ? "The game is paused because of an error."
      : now.paused !== undefined
      ? "The game is paused in the inspector."
      : failed?.some(([at]) => at === index)
      ? "The game could not make this move."
      : limited?.includes(index)
      ? "You are sending too quickly."
      : after(rules, now, sender, action, seen?.[index])
    if (typeof next !== "string") return next
    refusals.push([index, storedReason(next)])
    return now
  }, before)
  if (batch === undefined) return state
  // A room has no receipts if its game gained actions after it was opened.
  const receipts = state.receipts ?? noReceipts(0 as Seq)
  const isPlayed = state.playedAt !== undefined && refusals.length < actions.length &&
    !before.seats.some(({ profile, seat }) => seat === event.by && profile.bot === true)
  return { ...state, receipts: including(receipts, { ...batch, seq, refusals }), ...isPlayed && { playedAt: seq } }
}
