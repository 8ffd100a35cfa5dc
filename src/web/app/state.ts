/**
 * What the page shows around the field: small pieces that change now and then, as atoms. What changes with every frame
 * does not come here.
 */
import { Atom } from "@effect-atom/atom-react"
import type { KeptSeat } from "../../core/screen/KeptSeats.ts"
import type * as NodeLink from "../../core/screen/NodeLink.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { ModerationView } from "../../protocol/Moderation.ts"
import type { Cluster, HostChanged, Welcome } from "../../protocol/Session.ts"
import type { Programme, Showing } from "../../protocol/Showing.ts"
import type { RoomOptions, ScenePlayer, Standing } from "../Scene.ts"
import type { Banner } from "./play/Banner.ts"
import type { Evening } from "./play/Evening.ts"
import type { Halt } from "./play/Halt.ts"
import type { MatchShown } from "./play/MatchShown.ts"

export interface ScoreLine extends ScenePlayer, Standing {
  readonly own: boolean
}

/**
 * `lobby`: choosing a name and a room. `joining`: the seat is on its way. `playing`, `watching`. `elsewhere`: another
 * window plays this seat.
 */
export type Stance = "lobby" | "joining" | "playing" | "watching" | "elsewhere"

export interface Presence {
  readonly stance: Stance
  readonly room: RoomId | null
  /** Why the node refused, to be said in the lobby. */
  readonly refusal: string | null
}

const kept = <A>(initial: A) => Atom.keepAlive(Atom.make<A>(initial))

export const link = kept<NodeLink.Standing>({ _tag: "connecting" })
/** The node as it introduced itself. */
export const node = kept<typeof Welcome.Type | null>(null)
export const cluster = kept<Cluster | null>(null)
/** What people call the host's machine. */
export const hostName = kept<string | null>(null)
/** Screen to node and back, in milliseconds. */
export const pingMs = kept<number | null>(null)
export const presence = kept<Presence>({ stance: "lobby", room: null, refusal: null })
export const scores = kept<ReadonlyArray<ScoreLine>>([])
/** Everybody who has a seat in the room shown, in the order of seats. */
export const players = kept<ReadonlyArray<ScenePlayer>>([])
/** What was done there by whoever is in charge; null: nothing. */
export const moderation = kept<ModerationView | null>(null)
/** Seats of the room shown that players of this browser may have back. */
export const offers = kept<ReadonlyArray<KeptSeat>>([])
/** How the room's match stands; null where people come and go while the game is played. */
export const match = kept<MatchShown | null>(null)
/** What may be chosen for a new room. */
export const roomOptions = kept<RoomOptions | null>(null)
/** Who plays here and has nobody to play with. */
export const isAlone = Atom.make((get) => {
  const matched = get(match)
  const others = matched === null ? get(scores).length - 1 : matched.stage === "lobby" ? matched.players.length - 1 : 1
  return get(presence).stance === "playing" && others === 0
})
export const banner = kept<Banner | null>(null)
/** Why nobody can play here now; null while one can, or may in a moment. */
export const halt = kept<Halt | null>(null)
export const muted = kept(false)
/** The changes of host since the page was opened, oldest first. */
export const reigns = kept<ReadonlyArray<HostChanged>>([])
/** Said to players who listen. */
export const spoken = kept("")
/** What was won, in all rooms that were watched. */
export const evening = kept<Evening>([])
/** The addresses by which others open this page; none where it is not shared. */
export const sharedPages = kept<ReadonlyArray<string>>([])
/** Whether it is shown how others come to this game. */
export const isInviting = kept(false)
/** The field's shape, width by height. */
export const aspect = kept(1.5)
/** How players say what they want. */
export const hands = kept<"directions" | "pointing">("directions")
/** How to play with a keyboard, if the scene tells. */
export const keys = kept<string | null>(null)
/** What a press does. */
export const press = kept<string | null>(null)
/** The scene could not be loaded. */
export const sceneError = kept<string | null>(null)
/** What the scene says of the rules; null until it is there. */
export const goal = kept<string | null>(null)
/** Scores up to this are shown as marks. */
export const scoreMax = kept<number | null>(null)
/** Whether the first view of the room has come. */
export const hasView = kept(false)
/** The replay that is watched, and the tick that it is at. */
export const showing = kept<Showing | null>(null)
export const showingAt = kept(0)
/** The matches that this page's node keeps, for who runs it. */
export const recordings = kept<Programme["recordings"]>([])
/** Why the last replay could not be opened. */
export const replayRefusal = kept<string | null>(null)
/** Whether the debug panel is open. */
export const isDebugging = kept(new URLSearchParams(globalThis.location?.search).has("debug"))
