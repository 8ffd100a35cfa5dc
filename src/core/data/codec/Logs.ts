/** Bit-packs the new events of several rooms, for followers and the journal. Each message can be decoded on its own. */
import type { Schema } from "effect"
import { type Cut, type Event, roomsMax } from "../../../protocol/Event.ts"
import { countMax, type Epoch, mainRoom, RoomId, type Seq } from "../../../protocol/Ids.ts"
import { eventsPerFrameMax, type LogEvents } from "../../../protocol/Replication.ts"
import { type BitReader, BitWriter, readAll, Unreadable } from "./Bits.ts"
import { compile } from "./Codec.ts"
import { compileEvents, type EventsCodec } from "./Events.ts"
import { readCount, writeCount } from "./Numbers.ts"

/** One or more consecutive events of a room. */
export interface Run {
  readonly room: RoomId
  readonly events: ReadonlyArray<Event>
}

/** The contents of an `events` message from the host, in which every log continues from an event of the same reign. */
export interface Replicated {
  readonly epoch: Epoch
  readonly logs: ReadonlyArray<LogEvents>
}

export interface LogsCodec {
  /** See `Codec.hash`. */
  readonly hash: number
  readonly events: EventsCodec
  readonly pack: (replicated: Replicated) => Uint8Array
  readonly unpack: (bits: Uint8Array) => Replicated | Unreadable
  readonly writeRun: (out: BitWriter, run: Run) => void
  /** Call it inside `readAll`. For `invalid`, see `EventsCodec.read`. */
  readonly readRun: (from: BitReader, invalid?: (reason: string) => void) => Run
}

/** The maximum number of events per message, so that a few bits of run length cannot make the reader apply millions. */
const eventsMax = 8 * roomsMax

/** Whether `pack` can encode these logs. */
export const isPackable = (logs: ReadonlyArray<LogEvents>): boolean =>
  logs.every(({ after }) => after === null) && logs.reduce((sum, { events }) => sum + events.length, 0) <= eventsMax

const rooms = compile(RoomId)
const out = new BitWriter()

const runsBy = (codec: EventsCodec): Pick<LogsCodec, "readRun" | "writeRun"> => ({
  writeRun: (out, { events, room }) => {
    rooms.write(out, room, mainRoom)
    writeCount(out, events[0]!.seq)
    codec.write(out, events)
  },
  readRun: (from, invalid) => ({
    room: rooms.read(from, mainRoom),
    events: codec.read(from, readCount(from, countMax - eventsPerFrameMax) as Seq, invalid)
  })
})

const compiled = (codec: EventsCodec): LogsCodec => {
  const { readRun, writeRun } = runsBy(codec)
  const readLogs = (from: BitReader): Replicated => {
    const epoch = readCount(from, countMax) as Epoch
    const logs: Array<LogEvents> = []
    let count = 0
    for (let more = readCount(from, roomsMax - 1); more >= 0; more--) {
      const { events, room } = readRun(from)
      count += events.length
      if (count > eventsMax) throw new Unreadable("too many events")
      const { seq } = events.at(-1)!
      const shown = seq - readCount(from, seq) as Seq
      logs.push({ room, after: null, events, shown, digest: from.bits(1) === 0 ? null : { seq, hash: from.bits(32) } })
    }
    return { epoch, logs }
  }
  return {
    hash: codec.hash,
    events: codec,
    readRun,
    writeRun,
    unpack: (bits) => readAll(bits, readLogs),
    pack: ({ epoch, logs }) => {
      out.clear()
      writeCount(out, epoch)
      writeCount(out, logs.length - 1)
      for (const log of logs) {
        writeRun(out, log)
        writeCount(out, log.events.at(-1)!.seq - log.shown)
        out.bits(log.digest === null ? 0 : 1, 1)
        if (log.digest !== null) out.bits(log.digest.hash, 32)
      }
      return out.taken()
    }
  }
}

const known = new WeakMap<object, LogsCodec>()

/** The cached codec for a game's input schema. */
export const logsCodec = <Input>(schema: Schema.Schema<Input>): LogsCodec =>
  known.get(schema) ?? known.set(schema, compiled(compileEvents(schema))).get(schema)!

/** Bit-packs a `held` message for the host of `epoch`. `logs` must not be empty. */
export const packHeld = (epoch: Epoch, logs: ReadonlyArray<Cut>): Uint8Array => {
  out.clear()
  writeCount(out, epoch)
  writeCount(out, logs.length - 1)
  for (const { room, seq } of logs) {
    rooms.write(out, room, mainRoom)
    writeCount(out, seq)
  }
  return out.taken()
}

export const unpackHeld = (
  bits: Uint8Array
): { readonly epoch: number; readonly logs: ReadonlyArray<Cut> } | Unreadable =>
  readAll(bits, (from) => {
    const epoch = readCount(from, countMax)
    const logs: Array<Cut> = []
    for (let more = readCount(from, roomsMax - 1); more >= 0; more--) {
      logs.push({ room: rooms.read(from, mainRoom), seq: readCount(from, countMax) as Seq })
    }
    return { epoch, logs }
  })
