/**
 * The entrance of a room's log for everything that a client chooses: inputs, actions, profiles and options. Only the
 * copies that these functions return become events. Events that are already in a log never pass through here, so
 * the logs of earlier releases are applied as they were written.
 */
import type { Schema } from "effect"
import { isReadable, nameOf, Profile, type SeatId, type Seq } from "../../../protocol/Ids.ts"
import { type Applicant, RoomOptions } from "../../../protocol/Match.ts"
import { check, type Checked, fitsExactly, stripped } from "../../data/ClientValues.ts"
import { BitWriter, readAll, Unreadable } from "../../data/codec/Bits.ts"
import { logsCodec } from "../../data/codec/Logs.ts"
import { firstDifferences } from "../../data/StateHash.ts"
import { type ActionRules, digestOf, parsed } from "../../room/Actions.ts"
import { type AnyRules, optionRulesOf } from "../../room/Rules.ts"

type AnySchema = Schema.Schema.AnyNoContext

const out = new BitWriter()

/** The input as followers and the journal will decode it, down to the order of its fields. */
const readBack = (Input: AnySchema, value: unknown): Checked => {
  const codec = logsCodec(Input).events.input
  let read: unknown
  try {
    out.clear()
    codec.write(out, value)
    read = readAll(out.taken(), codec.read)
  } catch (thrown) {
    read = new Unreadable(String(thrown))
  }
  return read instanceof Unreadable ? `The input cannot be stored: ${read.reason}` : { value: read }
}

/** An input in normal form, without the fields that `Input` does not name. */
export const input = (Input: AnySchema, given: unknown): Checked => {
  const checked = check("input", stripped(Input, given), Input)
  return typeof checked === "string" ? checked : readBack(Input, checked.value)
}

const isNormalScalar = (value: unknown): boolean =>
  typeof value === "boolean" || value === null || (Number.isFinite(value) && !Object.is(value, -0))

/** Recognises the usual input, a few valid numbers and booleans in the order in which they are decoded. */
const isNormalAlready = (Input: AnySchema, given: unknown): boolean => {
  const names = logsCodec(Input).events.input.fieldOrder
  if (names === null || typeof given !== "object" || given?.constructor !== Object) return false
  let at = 0
  for (const name in given) {
    at = names.indexOf(name, at)
    if (at < 0 || !isNormalScalar(given[name as keyof object])) return false
  }
  try {
    return fitsExactly(Input, given)
  } catch {
    return false
  }
}

/**
 * Like `input`, but refuses an input that it would have to change. A client verifies each acknowledgement against a
 * hash of what it sent, and would send a changed input again for ever.
 */
export const unchangedInput = (Input: AnySchema, given: unknown, onThrow?: (problem: string) => void): Checked => {
  if (isNormalAlready(Input, given)) return { value: given }
  const checked = check("input", given, Input, undefined, onThrow)
  if (typeof checked === "string") return checked
  const [difference] = firstDifferences(given, checked.value, 1)
  return difference === undefined
    ? readBack(Input, checked.value)
    : `The input has half a surrogate pair or a leading byte order mark in ${
      difference.path.slice(1, 64) || "its text"
    }.`
}

/** A batch's actions in normal form. Applying them checks the game's schema, so that each gets its own result. */
export const actions = (given: ReadonlyArray<unknown>, bytesMax?: number): Checked<ReadonlyArray<unknown>> => {
  const value: Array<unknown> = []
  for (const action of given) {
    const checked = check("action", action, undefined, bytesMax)
    if (typeof checked === "string") return checked
    value.push(checked.value)
  }
  return { value }
}

/**
 * A valid name without characters that this engine does not know, which may be invisible. Games use names as keys, and a
 * state with the key `__proto__` cannot be sent or stored.
 */
export const playerName = (name: string): string => {
  const valid = fitsExactly(Profile.fields.name, name) && isReadable(name) ? name : nameOf(String(name), 24) || "Player"
  return valid === "__proto__" ? "_proto_" : valid
}

/** A valid profile. Only a program that runs on the node can supply one that needs more than copying. */
const profile = ({ bot, color, name, options }: Applicant): Applicant => {
  const chosen = options && check("player's choice", options, RoomOptions)
  return {
    name: playerName(name),
    color: /^#[0-9a-f]{6}$/i.test(color) ? color.toLowerCase() : "#808080",
    ...(bot === true && { bot }),
    // Invalid options are refused with their seat.
    ...(chosen && { options: typeof chosen === "string" ? options : chosen.value as RoomOptions })
  }
}

interface Chosen {
  readonly _tag: string
  readonly profile?: Applicant
  readonly by?: SeatId | string
  readonly actions?: ReadonlyArray<unknown>
  readonly since?: Seq
}

/**
 * A request with its profile, actions and spectator's name in normal form, and its actions digested and parsed. Null if an
 * action has no normal form.
 */
export const request = <R extends Chosen>(given: R, rules: ActionRules): R | null => {
  if (given.profile !== undefined) return { ...given, profile: profile(given.profile) }
  if (given.actions === undefined) return given
  const checked = actions(given.actions, rules.actionBytesMax)
  if (typeof checked === "string") return null
  const by = typeof given.by === "string" ? playerName(given.by) : given.by
  const digest = digestOf({ actions: checked.value, since: given.since ?? 0 as Seq })
  return { ...given, actions: checked.value.map((action) => parsed(rules, action)), by, digest }
}

/** Effect lets a struct without fields accept anything. */
const hasNoFields = ({ ast }: AnySchema): boolean =>
  ast._tag === "TypeLiteral" && ast.propertySignatures.length + ast.indexSignatures.length === 0

/** A room's options in normal form, without those that the game does not name. Null if the game rejects them. */
export const options = (game: Pick<AnyRules, "match" | "options">, given: unknown): RoomOptions | null => {
  const Options = optionRulesOf(game)?.Options
  if (Options === undefined || hasNoFields(Options)) return {}
  const checked = check("set of options", stripped(Options, given), Options)
  return typeof checked !== "string" && fitsExactly(RoomOptions, checked.value) ? checked.value as RoomOptions : null
}
