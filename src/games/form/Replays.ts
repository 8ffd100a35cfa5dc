/** A definition's `replays`: its defaults, its mistakes and the conversion of older views. */
import { Predicate, type Schema } from "effect"
import { fitsExactly } from "../../core/data/ClientValues.ts"
import { asStored } from "../../core/data/StoredForm.ts"
import { spanMaxMs } from "../../core/room/RoomTime.ts"
import type { ReplayFrame } from "../../core/storage/replays/ReplayFrames.ts"
import { exactProblem, withoutValue } from "../../protocol/SchemaProblem.ts"
import type { AnyGame } from "../Game.ts"
import type { ReplayConversion, ReplayOptions, ReplaySettings } from "./Form.ts"

const defaults = { anySeat: false, shareable: false, perSecond: 20, megabytes: 64 }

export const replayOptionNames: ReadonlyArray<string> = [
  "keepMs",
  ...Object.keys(defaults),
  "totalMegabytes",
  "convert"
]
export const conversionNames: ReadonlyArray<string> = ["view", "privateView", "event"]

export const replaySettingsOf = ({ convert: _, ...given }: ReplayOptions): ReplaySettings => (
  { ...defaults, ...asStored(given) as typeof given }
)

export function* replayMistakes(options: ReplayOptions): Iterable<string> {
  const { anySeat, keepMs, shareable, ...amounts } = replaySettingsOf(options)
  if (!Number.isInteger(keepMs) || keepMs < 1_000 || keepMs > spanMaxMs) {
    yield `replays.keepMs is ${keepMs}, but must be whole milliseconds from a second to a year`
  }
  for (const [name, flag] of Object.entries({ anySeat, shareable })) {
    if (typeof flag !== "boolean") yield `replays.${name} must be true or false`
  }
  for (const [name, amount] of Object.entries(amounts)) {
    if (!Number.isFinite(amount) || amount <= 0) yield `replays.${name} is ${amount}, but must be a positive number`
  }
  if (!Object.values(options.convert ?? {}).every(Predicate.isFunction)) yield "replays.convert must hold functions"
}

/** The frames in today's form. @throws whatever a converter throws, and TypeError if a result does not match its schema. */
export const convertedFrames = (
  game: AnyGame,
  frames: ReadonlyArray<ReplayFrame>,
  version: number
): ReadonlyArray<ReplayFrame> => {
  const converterOf = (name: keyof ReplayConversion, schema: Schema.Schema.AnyNoContext | undefined) => {
    const convert = game.definition.replays?.convert?.[name]
    let last: { readonly old: unknown; readonly value: unknown } = { old: null, value: null }
    return (old: unknown): unknown => {
      if (old === null || schema === undefined) return null
      if (old === last.old) return last.value
      // Frames share their parts, and a converter may work in place.
      const value = convert === undefined ? old : asStored(convert(structuredClone(old), version))
      if (!fitsExactly(schema, value)) {
        throw new TypeError(
          `a converted ${name} does not match its schema: ${withoutValue(exactProblem(schema, value))}`
        )
      }
      last = { old, value }
      return value
    }
  }
  const view = converterOf("view", game.View)
  const privateView = converterOf("privateView", game.PrivateView)
  const event = converterOf("event", game.Event)
  return frames.map(({ events, own, shared, ...frame }) => ({
    ...frame,
    shared: { ...shared, game: view(shared.game) },
    own: own && { ...own, privateView: privateView(own.privateView) },
    events: game.Event === undefined ? [] : events.map(([seq, tick, order, old]) => [seq, tick, order, event(old)])
  }))
}
