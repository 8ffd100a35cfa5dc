/** A ledger game whose rules write down every absence, and a record of what its players are shown. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { repeat } from "../../../../src/browser/webrtc/Clock.ts"
import { announce, type AnyGame, define } from "../../../../src/entries/games.ts"
import type { Classroom } from "./Classroom.ts"
import type { Pupil } from "./Pupil.ts"

const Ints = Schema.Array(Schema.Int)
const State = Schema.Struct({ notes: Ints, gone: Ints, inputs: Schema.Int, ticks: Schema.Int })
type State = typeof State.Type

const onAction = (state: State, { note }: { note: number }) =>
  announce({ ...state, notes: [...state.notes, note] }, note)
const go = (state: State, seat: number) => ({ ...state, gone: [...state.gone, seat] })

export const witness = (changes: object = {}): AnyGame =>
  define({
    name: "witness",
    version: 1,
    tickRate: 10,
    seats: { min: 1, max: 32 },
    State,
    Input: Schema.Int,
    Action: Schema.Struct({ note: Schema.Int }),
    Event: Schema.Int,
    initial: (): State => ({ notes: [], gone: [], inputs: 0, ticks: 0 }),
    join: (state) => state,
    leave: go,
    away: go,
    step: (state, inputs) => ({ ...state, inputs: state.inputs + inputs.length, ticks: state.ticks + 1 }),
    onAction,
    onSpectatorAction: onAction,
    view: (state) => state,
    outcome: () => ({ standings: [], winner: null, over: false }),
    bot: { start: 0, think: (_view: unknown, _seat: unknown, count: number) => ({ input: count, memory: count + 1 }) },
    ...changes
  })

export const matchOf = (players: number) => ({
  Options: Schema.Struct({}),
  defaults: {},
  players: () => ({ min: players, max: players }),
  absence: () => "forfeit"
})

export const viewOf = ({ room }: Pupil) => room!.view as State

export const serverOf = ({ replicas }: Classroom<AnyGame>, { room }: Pupil) =>
  replicas.find((one) => one.room!.connection.node === room!.connection.servedBy)!

/** Lets a pupil act several times a second. `check` ends that, and compares the events with the ledger. */
export const observe = (classroom: Classroom<AnyGame>, pupil: Pupil) => {
  const room = pupil.room!
  const [statuses, stages, nodes] = [new Set<string>(), new Set<string | undefined>(), [room.connection.servedBy]]
  const [events, epochs] = [[] as Array<unknown>, [] as Array<number>]
  room.subscribe(({ connection: { servedBy: node, status }, match }) => {
    statuses.add(status)
    stages.add(match?.stage)
    if (node !== nodes.at(-1)) nodes.push(node)
  })
  room.onEvent((event) => events.push(event), { onGap: () => events.push("gap") })
  room.onHostChange(({ epoch }) => epochs.push(epoch))
  const stop = repeat(pupil.tab.clock, 170, () => pupil.act())
  const check = async () => {
    stop()
    await classroom.check()
    assert.deepEqual(pupil.notes.filter(({ state }) => state !== "confirmed"), [])
    assert.deepEqual(events, viewOf(pupil).notes)
    assert(!viewOf(pupil).gone.includes(room.seat!), `The rules saw ${pupil.name} go.`)
  }
  return { check, epochs, nodes, stages, statuses }
}
