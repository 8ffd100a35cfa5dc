/**
 * What a page shows, carried along when it moves to another node so that the player sees no gap. Another node is another
 * origin with its own storage, so this travels in the URL fragment. The seat's secrets do not (see `Moving`).
 */
import { Option, Schema } from "effect"
import { Profile } from "../../../protocol/Ids.ts"
import { HostChanged } from "../../../protocol/Session.ts"
import { RoomView } from "../../../protocol/View.ts"
import { Evening } from "../play/Evening.ts"

const ScoreLine = Schema.Struct({
  ...Profile.fields,
  seat: Schema.Number,
  away: Schema.Boolean,
  hosts: Schema.Boolean,
  own: Schema.Boolean,
  score: Schema.NullOr(Schema.Number),
  gamesWon: Schema.Number
})

const Carried = Schema.Struct({
  /** The last frame, as a JPEG data URL. */
  frame: Schema.NullOr(Schema.String.pipe(Schema.startsWith("data:image/jpeg;base64,"))),
  aspect: Schema.Number,
  goal: Schema.NullOr(Schema.String),
  scoreMax: Schema.NullOr(Schema.Number),
  scores: Schema.Array(ScoreLine),
  evening: Evening,
  reigns: Schema.Array(HostChanged),
  isMuted: Schema.Boolean,
  /** The name of the node that the page has left, and the last epoch that it saw. */
  node: Schema.String,
  epoch: Schema.Number,
  /** Whether the page was already playing through the node that it has moved to. */
  wasConnected: Schema.optional(Schema.Boolean),
  seen: Schema.optional(RoomView.pick("clock", "lineage", "seq"))
})
export type Carried = typeof Carried.Type

const read = Schema.decodeUnknownOption(Schema.parseJson(Carried))

/** Returns null for anything unreadable, such as the state of another version's page. The move works without it. */
export const fromText = (text: string | null): Carried | null => Option.getOrNull(read(text))
