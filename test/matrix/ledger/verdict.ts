/** Judges a finished history. This is pure, and knows nothing about the engines. */
import type { Mode } from "../modes.ts"
import { isUndone, ofRules, ofUndos } from "./changes.ts"
import { entriesOf, type EntryOf, type History } from "./History.ts"
import { mayLose } from "./losses.ts"
import type { Violation } from "./Violation.ts"

type Final = EntryOf<"final">

/** A notice is about a loss only if it comes this close to the view in which the player sees that loss. */
const noticeWithinMs = 2_000

const byMove = <A extends { readonly move: string }>(entries: ReadonlyArray<A>): ReadonlyMap<string, A> =>
  new Map(entries.map((entry) => [entry.move, entry]))

function* ofLosses(mode: Mode, history: History, final: Final): Iterable<Violation> {
  const acknowledgements = byMove(entriesOf(history, "acknowledged"))
  const [vanished, notices] = [entriesOf(history, "vanished"), entriesOf(history, "rollback")]
  for (const { move, player, room } of entriesOf(history, "sent")) {
    const acknowledged = acknowledgements.get(move)
    if (room !== final.room || acknowledged === undefined) continue
    const seen = vanished.filter((one) => one.move === move)
    for (const missed of seen.length > 0 || final.moves.includes(move) ? seen : [final]) {
      const isTold = notices.some((notice) =>
        notice.player === player && notice.room === room && notice.atMs >= acknowledged.atMs
        && Math.abs(notice.atMs - missed.atMs) <= noticeWithinMs
      )
      const [from, to] = [acknowledged, missed].map(({ atMs }) => (atMs / 1_000).toFixed(3))
      const loss = `${move} in ${room} was acknowledged at ${from} s, but missing from a view at ${to} s`
      const isAllowed = isUndone(history, move, missed) || mayLose(mode, history, acknowledged, missed)
      if (!isAllowed) yield `lost: ${loss}, which this mode does not allow`
      else if (!isTold) yield `untold: ${loss}, but ${player} got no notice`
    }
  }
}

function* ofMoves(history: History, { deadlines, moves, room }: Final): Iterable<Violation> {
  const [sent, failed] = [byMove(entriesOf(history, "sent")), byMove(entriesOf(history, "failed"))]
  for (const name of [...moves, ...deadlines].filter((one, at, all) => all.indexOf(one) < at)) {
    yield `repeated: ${name} is in ${room} more than once`
  }
  const latest = new Map<number, EntryOf<"sent">>()
  for (const move of new Set(moves)) {
    const [entry, reason = "unknown"] = [sent.get(move), failed.get(move)?.reason]
    if (entry?.room !== room) {
      yield `phantom: ${move} is in ${room}, where nobody sent it`
      continue
    }
    if (reason !== "unknown") yield `phantom: ${move} is in ${room}, although it failed as ${reason}`
    const before = latest.get(entry.page)
    if (before !== undefined && history.indexOf(before) > history.indexOf(entry)) {
      yield `reordered: ${move} comes after ${before.move} in ${room}`
    }
    latest.set(entry.page, entry)
  }
}

function* ofEffects(mode: Mode, history: History, final: Final): Iterable<Violation> {
  const { deadlines, moves, room } = final
  const calls = entriesOf(history, "effect").filter((call) => call.room === room)
  const due = new Set([...moves, ...deadlines])
  for (const effect of new Set([...due, ...calls.map((call) => call.effect)])) {
    const firsts = calls.filter((call) => call.effect === effect)
      .filter(({ key }, at, all) => all.findIndex((call) => call.key === key) === at)
    // Play that is undone and then repeated emits its effect again, with a new key.
    const lasting = firsts.filter((call) =>
      (due.has(effect) && firsts.length === 1) || !mayLose(mode, history, call, final)
    )
    if (firsts.length === 0) yield `effect missing: ${effect} of ${room} never reached the backend`
    else if (lasting.length > 1) yield `effect repeated: ${effect} of ${room} came with ${firsts.length} keys`
    else if (lasting.length > 0 && !due.has(effect) && !isUndone(history, effect, final)) {
      yield `effect undone: ${effect} was handled, but is not in ${room}`
    }
  }
}

function* ofKeys(history: History): Iterable<Violation> {
  const owners = new Map<string, string>()
  for (const { effect, key, room } of entriesOf(history, "effect")) {
    const [owner, before = owner] = [`${effect} of ${room}`, owners.get(key)]
    if (before !== owner) yield `key reused: ${before} and ${owner} both have ${key}`
    owners.set(key, owner)
  }
}

function* ofAnswers(history: History): Iterable<Violation> {
  const answers = byMove([...entriesOf(history, "acknowledged"), ...entriesOf(history, "failed")])
  for (const { move } of entriesOf(history, "sent")) if (!answers.has(move)) yield `unanswered: ${move} got no result`
}

function* ofRoom(mode: Mode, history: History, room: string): Iterable<Violation> {
  const [final, ...others] = entriesOf(history, "final").filter((one) => one.room === room)
  if (final === undefined) return yield `unread: nobody saw ${room} at the end`
  yield* ofLosses(mode, history, final)
  yield* ofMoves(history, final)
  yield* ofUndos(history, final)
  for (const { deadlines, moves, player } of others) {
    if (`${moves};${deadlines}` !== `${final.moves};${final.deadlines}`) {
      yield `diverged: ${player} and ${final.player} see different play in ${room}`
    }
  }
  if (mode.engine !== "tabs") yield* ofEffects(mode, history, final)
}

/** Every promise that the history breaks. */
export const verdict = (mode: Mode, history: History): ReadonlyArray<Violation> => {
  const rooms = new Set(history.flatMap((entry) => "room" in entry ? [entry.room] : []))
  return [
    ...ofRules(mode, history),
    ...[...rooms].flatMap((room) => [...ofRoom(mode, history, room)]),
    ...ofAnswers(history),
    ...ofKeys(history)
  ]
}
