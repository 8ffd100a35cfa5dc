/** A ledger game whose rules write down every absence, and a record of what its players are shown. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { repeat } from "../../../../src/browser/webrtc/Clock.ts"
import {
  type AnyGame,
  type Context,
  type Draft,
  game,
  moveForEveryone,
  type PlayerContext
} from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"
import { type Classroom, Note } from "./Classroom.ts"
import type { Pupil } from "./Pupil.ts"

const Ints = Schema.Array(Schema.Int)
const State = Schema.Struct({ notes: Ints, gone: Ints, inputs: Schema.Int, ticks: Schema.Int })
type State = Draft<typeof State.Type>

const go = (state: State, { seat }: PlayerContext): void => void state.gone.push(seat)

export const witness = (changes: Definition = {}): AnyGame => {
  const definition: Definition = {
    name: "witness",
    tickRate: 10,
    players: { max: 32 },
    State,
    Input: Schema.Int,
    Event: Schema.Int,
    setup: (): State => ({ notes: [], gone: [], inputs: 0, ticks: 0 }),
    leave: go,
    away: go,
    step: (state: State, inputs) => {
      state.inputs += inputs.length
      state.ticks++
    },
    rateLimit: false,
    moves: {
      note: moveForEveryone(Note, (state: State, { note }, ctx: Context) => {
        state.notes.push(note)
        ctx.announce(note)
      })
    },
    bot: ({ memory }) => ({ input: memory.count = (memory.count ?? -1) + 1 })
  }
  return game({ ...definition, ...changes } as never)
}

export const stepless: Definition = { step: undefined, Input: undefined, bot: undefined }

export const matchOf = (players: number): Definition => (
  { players: { min: players, max: players }, absence: "forfeit", pauseWhenAway: true }
)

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
