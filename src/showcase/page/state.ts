/** The state of the UI around the field, as atoms. Values that change on every frame do not belong here. */
import { Atom } from "@effect-atom/atom-react"
import type { SavedSeat, SessionDetails } from "../../browser/client/index.ts"
import type { RoomOptions, ScenePlayer } from "../../browser/scene/Scene.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { ModerationView } from "../../protocol/Moderation.ts"
import type { Cluster, HostChanged, Welcome } from "../../protocol/Session.ts"
import type { Programme, Showing } from "../../protocol/Showing.ts"
import { isAtThisMachine } from "./net/Place.ts"
import type { Banner } from "./play/Banner.ts"
import type { Evening } from "./play/Evening.ts"
import type { Halt } from "./play/Halt.ts"
import type { MatchShown } from "./play/MatchShown.ts"
import type { ScoreLine } from "./play/ScoreLines.ts"

/**
 * `lobby`: choosing a name and a room. `joining`: waiting for a seat. `elsewhere`: another window has taken this seat.
 */
export type Stance = "lobby" | "joining" | "playing" | "watching" | "elsewhere"

export interface Presence {
  readonly stance: Stance
  readonly room: RoomId | null
  /** Why the node refused a seat. Shown in the lobby. */
  readonly refusal: string | null
}

const kept = <A>(initial: A) => Atom.keepAlive(Atom.make<A>(initial))

export const link = kept<SessionDetails["link"]["standing"]>({ _tag: "connecting" })
/** Whether the browser runs on the same machine as the node that it uses. */
export const isHere = kept(isAtThisMachine(globalThis.location))
/** The node's welcome message. */
export const node = kept<typeof Welcome.Type | null>(null)
export const cluster = kept<Cluster | null>(null)
/** The display name of the host's machine. */
export const hostName = kept<string | null>(null)
/** Round-trip time between the page and its node. */
export const pingMs = kept<number | null>(null)
export const presence = kept<Presence>({ stance: "lobby", room: null, refusal: null })
export const scores = kept<ReadonlyArray<ScoreLine>>([])
/** All players in the current room, ordered by seat. */
export const players = kept<ReadonlyArray<ScenePlayer>>([])
/** The moderator's actions in the current room, or null if there are none. */
export const moderation = kept<ModerationView | null>(null)
/** Seats in the current room that this browser can resume. */
export const offers = kept<ReadonlyArray<SavedSeat>>([])
/** The state of the match, or null in games that players can join and leave at any time. */
export const match = kept<MatchShown | null>(null)
/** The options offered when creating a room. */
export const roomOptions = kept<RoomOptions | null>(null)
/** Whether the player is seated and has no opponents. */
export const isAlone = Atom.make((get) => {
  const matched = get(match)
  const others = matched === null ? get(scores).length - 1 : matched.stage === "lobby" ? matched.players.length - 1 : 1
  return get(presence).stance === "playing" && others === 0
})
export const banner = kept<Banner | null>(null)
/** Why play is blocked. Null while the game runs, and during short interruptions. */
export const halt = kept<Halt | null>(null)
export const muted = kept(false)
/** Host changes since the page was opened, oldest first. */
export const reigns = kept<ReadonlyArray<HostChanged>>([])
/** The latest announcement for screen readers. */
export const spoken = kept("")
/** Wins in all the rooms that this tab has shown. */
export const evening = kept<Evening>([])
/** The links that other players can open. Empty if the page is not shared. */
export const sharedPages = kept<ReadonlyArray<string>>([])
/** Whether the invitation dialog is open. */
export const isInviting = kept(false)
/** The field's width divided by its height. */
export const aspect = kept(1.5)
/** How players control the game. */
export const hands = kept<"directions" | "pointing">("directions")
/** The scene's keyboard hint, if it has one. */
export const keys = kept<string | null>(null)
/** The name of the action that the main button triggers. */
export const press = kept<string | null>(null)
/** Why the scene cannot be shown, or null. */
export const sceneError = kept<string | null>(null)
/** The scene's summary of the rules. Null until the scene has loaded. */
export const goal = kept<string | null>(null)
/** Scores up to this maximum are shown as pips. */
export const scoreMax = kept<number | null>(null)
/** Whether the room's first view has arrived. */
export const hasView = kept(false)
/** The replay being watched, and its current tick. */
export const showing = kept<Showing | null>(null)
export const showingAt = kept(0)
/** The matches that the node has recorded. Only its operator sees them. */
export const recordings = kept<Programme["recordings"]>([])
/** Why the last replay could not be opened. */
export const replayRefusal = kept<string | null>(null)
/** The last frame of the page that this one moved from, as a data URL. Null once the scene draws again. */
export const lastFrame = kept<string | null>(null)
/** The URL of `hostless demo failover`, if that opened this page. */
export const demoUrl = kept<string | null>(null)
/** Whether the debug panel is open. */
export const isDebugging = kept(new URLSearchParams(globalThis.location?.search).has("debug"))
/** The cursor of the older recordings, if there are any. */
export const olderRecordings = kept<string | null>(null)
