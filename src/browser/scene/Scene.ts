/**
 * The contract between the page and a game's scene, which draws the game and turns player actions into inputs. Built-in
 * and custom scenes use the same API.
 *
 * A custom scene is a JavaScript module that the node serves at `/scene.js`. Its default export is a `SceneModule`. It
 * can import modules and images from its own directory by relative URL, but nothing else, because the page's content
 * security policy allows no other origin. Phaser is available as `stage.Phaser`.
 */
// oxlint-disable typescript/no-explicit-any -- defaults of type parameters: a table of scenes holds scenes of any games
import type { Schema } from "effect"
import type * as PhaserTypes from "phaser"
import type { Point, Points } from "../../core/client/smoothing/Smoothing.ts"
import type { MatchEnd } from "../../games/form/Form.ts"
import type { Stage as MatchStage } from "../../protocol/Match.ts"

export type { Point, Points } from "../../core/client/smoothing/Smoothing.ts"

/**
 * The parts of a game that a scene needs. Pass a complete `Game`, or just `{ name }`. Without `View`, the page
 * takes the schemas, `ahead` and `predictPrivate` from the rules if the node was started with a game file.
 */
export interface PlayedGame<Input = any, View = any, PrivateView = any> {
  readonly name: string
  /** Ticks per second. The node's value takes precedence. */
  readonly tickRate?: number
  /**
   * With `committed`, each input is a separate command that a newer one never replaces, and views arrive only when
   * something is committed.
   * @default "tick"
   */
  readonly ordering?: "tick" | "committed"
  /** The schema of the views, which enables their compact encoding. See `Game.View`. */
  readonly View?: Schema.Schema<View>
  /** Extrapolates a view by one tick. See `Game.ahead`. */
  readonly ahead?: (view: View) => View
  /** Enables client-side prediction for the local player. See `Game.predict`. */
  readonly predict?: (view: View, seat: any, inputs: ReadonlyArray<Input>) => View
  /** A game with private views needs this schema together with `View`. See `Game.PrivateView`. */
  readonly PrivateView?: Schema.Schema<PrivateView>
  /** Predicts the local player in the private view. See `Game.predictPrivate`. */
  readonly predictPrivate?: (
    privateView: PrivateView,
    seat: any,
    inputs: ReadonlyArray<Input>,
    view: View
  ) => PrivateView
}

/** A player's public details. */
export interface ScenePlayer {
  readonly seat: number
  readonly name: string
  /** `#rrggbb` */
  readonly color: string
  /** Whether the player is disconnected but may return. */
  readonly away: boolean
  /** Whether the player's node is the current host. */
  readonly hosts: boolean
  /** Set if the player is a bot. */
  readonly bot?: true
}

/** A line of the scoreboard. */
export interface Standing {
  readonly seat: number
  readonly score: number
  readonly gamesWon: number
}

/** The page's colours, as `#rrggbb`. They follow the player's light or dark preference. */
export interface Theme {
  readonly dark: boolean
  /** The page background. */
  readonly page: string
  /** The play field. */
  readonly field: string
  /** Text and outlines. */
  readonly ink: string
  /** Secondary text. */
  readonly quiet: string
  /** Goals and things to collect. */
  readonly gold: string
  /** Highlights that should draw attention. */
  readonly accent: string
}

/** An option that can be chosen when creating a room. */
export interface RoomChoice {
  /** The option's key in the game's `Options`. */
  readonly option: string
  readonly label: string
  readonly choices: ReadonlyArray<{ readonly label: string; readonly value: string | number | boolean }>
}

/** The default options of a new room, and those that its creator can change. */
export interface RoomOptions {
  readonly defaults: { readonly [option: string]: string | number | boolean }
  readonly choices: ReadonlyArray<RoomChoice>
}

/** The direction held on the arrow keys, WASD, the on-screen stick or a gamepad. */
export interface Direction {
  readonly dx: -1 | 0 | 1
  readonly dy: -1 | 0 | 1
}

/** Reads the player's controls and sends game inputs. */
export interface SceneInput<Input = any> {
  /** The direction currently held. */
  readonly direction: Direction
  /** Calls the listener on every change of direction. Returns a function that removes it. */
  readonly onDirection: (listener: (direction: Direction) => void) => () => void
  /** Calls the listener when the primary button is pressed: Space, Enter, a tap or the gamepad's south button. */
  readonly onPress: (listener: () => void) => () => void
  /** Sends an input for the local seat. Call it only when the input changes. Ignored while spectating. */
  readonly set: (input: Input) => void
}

export type SoundName =
  | "pickUp"
  | "otherPickUp"
  | "hit"
  | "otherHit"
  | "bounce"
  | "point"
  | "pointLost"
  | "count"
  | "go"
  | "roundWon"
  | "roundLost"
  | "hostChange"
  | "join"
  | "leave"
  | "launch"
  | "impact"
  | "fall"
  | "victory"

/** Plays the page's synthesised sounds, unless the player has muted them. */
export interface SceneSound {
  /** Plays a built-in sound. `pitch` multiplies its frequency and defaults to 1. */
  readonly play: (sound: SoundName, pitch?: number) => void
  /** Plays a custom tone, with its frequency in hertz and its length in milliseconds. */
  readonly tone: (frequency: number, ms: number) => void
  /** Turns the quiet background music on or off. */
  readonly music: (on: boolean) => void
}

/** The page's facilities, passed to a scene's `mount`. */
export interface Stage<Input = any> {
  readonly Phaser: typeof PhaserTypes
  /** The element to draw in. It fills the available space and may be resized. */
  readonly parent: HTMLElement
  readonly input: SceneInput<Input>
  readonly sound: SceneSound
  /** Whether the player prefers reduced motion. If so, avoid unnecessary animation. */
  readonly reducedMotion: () => boolean
  readonly theme: () => Theme
  /** The local player's seat, or null while spectating. */
  readonly seat: () => number | null
  /** Announces text to screen readers. */
  readonly announce: (text: string) => void
}

/** Everything a scene needs to draw one frame. */
export interface Frame<View = any, PrivateView = any> {
  /** The latest view, extrapolated with the game's `ahead` and with the local seat predicted. */
  readonly view: View
  /** The local seat's private view, or null. With `trackPrivate` and the game's `predictPrivate`, it is predicted. */
  readonly privateView?: PrivateView | null
  /** Where to draw the tracked objects. Remote objects are smoothed and the local seat is predicted. */
  readonly points: Points
  readonly players: ReadonlyMap<number, ScenePlayer>
  readonly seat: number | null
  /**
   * The last event that the node confirmed; `clock` is its tick. Updated on every change, and at least ten times a
   * second.
   */
  readonly seq: number
  readonly clock: number
  readonly epoch: number
  /** The Raft log that elects the host: its term, local commit index and number of voters. Null without Raft. */
  readonly log: { readonly term: number; readonly index: number; readonly voters: number } | null
  /** The host's name, or null if no host is known. */
  readonly host: string | null
  /** Milliseconds since the last view arrived. Short gaps are normal. */
  readonly silentMs: number
  /** Whether the game is paused because there is no host or no connection. */
  readonly waiting: boolean
  /** The stage of the match, which the page displays itself. Null for drop-in games, which have no matches. */
  readonly stage: MatchStage | null
  /** The result of a match that is over. */
  readonly result?: MatchEnd | null | undefined
  /** A monotonic clock in milliseconds. `passedMs` is the time since the previous frame. */
  readonly nowMs: number
  readonly passedMs: number
}

export interface MountedScene<View = any, PrivateView = any> {
  /** Called once per drawn frame, before Phaser draws. */
  readonly update: (frame: Frame<View, PrivateView>) => void
  /** Called when the parent element's size changes. */
  readonly resize?: (width: number, height: number) => void
  readonly destroy: () => void
}

/** A constant, or a function that computes the value from each view. */
export type Told<A, View> = A | ((view: View) => A)

/** Describes a scene's game to the page, independently of how it is drawn. */
export interface SceneDescription<Input = any, View = any, PrivateView = any> {
  readonly game: PlayedGame<Input, View, PrivateView>
  /**
   * The field's width divided by its height. The page reserves space of this shape.
   * @default 3 / 2
   */
  readonly aspect?: Told<number, View>
  /**
   * How the game is controlled. `directions` uses keys or a stick. With `pointing`, the scene handles pointer events on
   * its parent element itself.
   * @default "directions"
   */
  readonly hands?: "directions" | "pointing"
  /** The name of the primary button's action, such as `dash`, if it has one. */
  readonly press?: string
  /** A short description of the keyboard controls. The default describes the directions and the primary button. */
  readonly keys?: Told<string, View>
  /**
   * Returns the positions of the moving objects, by name. Name each player's object by its seat number. By default
   * nothing is tracked.
   */
  readonly track?: (view: View) => { readonly [name: string]: Point }
  /**
   * Like `track`, for the objects in the player's private view. The names of the player's own objects are the seat number,
   * or begin with it and a colon.
   */
  readonly trackPrivate?: (privateView: NonNullable<PrivateView>, seat: number) => Points
  /**
   * Which objects are drawn at their predicted positions: only the local player's, or all tracked ones. Use
   * `everything` so that, for example, a ball and the paddle that hits it are shown at the same moment.
   * @default "own"
   */
  readonly predicts?: "own" | "everything"
  /**
   * How far prediction runs ahead while no views arrive, in milliseconds.
   * @default 750
   */
  readonly aheadMsMax?: number
  /** An object that moves farther than this between two views has been teleported, and is not smoothed. */
  readonly snapBeyond?: number
  /** Returns the scoreboard. Without it, none is shown. */
  readonly standings?: (view: View) => ReadonlyArray<Standing>
  /** The maximum score. From 2 to 10, scores are shown as a row of marks; otherwise, or with null, as numbers. */
  readonly scoreMax?: Told<number | null, View>
  /** For games of matches: the options offered when creating a room. */
  readonly roomOptions?: RoomOptions
  /**
   * For drop-in games: the whole length of the current break between rounds in milliseconds, or 0 during play. A page whose node
   * has died uses such a break to load another node's page.
   */
  readonly breakMs?: (view: View) => number
  /** A short description of how to win. */
  readonly goal?: Told<string, View>
}

export interface SceneModule<Input = any, View = any, PrivateView = any>
  extends SceneDescription<Input, View, PrivateView>
{
  readonly mount: (stage: Stage<Input>) => MountedScene<View, PrivateView>
}

/**
 * Returns the scene unchanged, inferring and checking its types.
 * @example
 * ```ts
 * export default defineScene({
 *   game: { name: "clicks" },
 *   press: "click",
 *   mount: ({ input, parent }) => ({
 *     update: ({ view }) => void (parent.textContent = `${view} clicks`),
 *     destroy: input.onPress(() => input.set("click"))
 *   })
 * })
 * ```
 */
export const defineScene = <Input, View, PrivateView = any>(
  scene: SceneModule<Input, View, PrivateView>
): SceneModule<Input, View, PrivateView> => scene
