/**
 * What the inspector's page can ask of the local server that serves it, which is Vite or `hostless inspect`, and how it
 * talks to its frames.
 *
 * Every call is a POST of JSON to a URL relative to the page, without a token. `api/backend/CALL` and `api/dev/NAME` are
 * passed on to the right node, and the local server answers `api/local/NAME` itself. An error is `{ reason, detail }`.
 */

/** A place in the developer's code. Lines and columns start at 1. */
export interface SourceExcerpt {
  /** Relative to the project. */
  readonly file: string
  readonly line: number
  readonly column: number
  readonly lines: ReadonlyArray<{ readonly line: number; readonly text: string }>
  /** Fetching this opens the place in the developer's editor. */
  readonly editorUrl: string
}

export type About =
  | { readonly mode: "live"; readonly server: string }
  | {
    readonly mode: "dev"
    /** The `src` of every frame. */
    readonly app: string
    readonly nodes: ReadonlyArray<{ readonly name: string; readonly isHost: boolean }>
    /** The app's address for phones, and its QR code as a data URL. Null without `vite --host`. */
    readonly phone: { readonly url: string; readonly qrCode: string } | null
  }

/** `hostless inspect` has only `about`. */
export interface LocalCalls {
  readonly about: (request: object) => About
  /** Kills the host. If it was the only node, a new one continues its rooms. */
  readonly crash: (request: object) => { readonly killed: string }
  /** The first place in a dev node's stack that is in the project, or null. */
  readonly source: (request: { readonly stack: string }) => SourceExcerpt | null
  /** For frames: the prefix of a token with which dev nodes admit this account. */
  readonly pass: (request: { readonly account: string }) => string
}

/** The JSON in the attribute `data-hostless` of an iframe. A change of `lagMs` or `isOffline` applies at once. */
export interface FramePlayer {
  /** Names the frame's own storage, and so its seat. */
  readonly id: string
  /** The room to enter, whichever the app asks for. With null, the app chooses. */
  readonly room: string | null
  /** The player's name, if the app gives none. */
  readonly name: string
  /** In a game with `onAuth`, the account to play as. With null, the app's own sign-in decides. */
  readonly account: string | null
  /** Added to the round trip. */
  readonly lagMs: number
  readonly isOffline: boolean
}

/** A frame posts this to its parent whenever it changes, from the moment at which the app calls `connect`. */
export interface FrameReport {
  readonly _tag: "hostless-frame"
  readonly id: string
  readonly room: string | null
  readonly seat: number | null
  /** `connecting`, or the room's `connection.status`. */
  readonly status: string
  readonly error: string | null
}

/** Dispatch an `Event` of this type on an iframe element before removing it, and its player gives up the seat. */
export type FrameEvent = "hostless-leave"
