/** Finds the files that `hostless build` adds to a page. */
import type { Download } from "../../../core/client/session/PieceReader.ts"
import type { Room } from "../Room.ts"
import type { Announce } from "../RoomNotices.ts"
import type { CodeOffer } from "./CodeOffer.ts"
import type { NodeInTab } from "./NodeInTab.ts"
import type { Absence } from "./TabStatus.ts"

/** The URL of the folder with the node's Worker and the start screen. Null unless `hostless build` made this page. */
export const siteFolder = (): string | null => {
  const folder = globalThis.document?.querySelector<HTMLMetaElement>("meta[name=hostless-site]")?.content
  return folder === undefined ? null : new URL(folder, location.href).href
}

/** The options of `connect` with which an app takes the place of the start screen. */
export interface Entry {
  readonly resume?: string | undefined
  readonly unlisted?: boolean | undefined
  readonly code?: string | undefined
  readonly onCheck?: ((check: string, words?: string) => void) | undefined
  readonly signal?: AbortSignal | undefined
}

export type FaultSource = Pick<Room, "connection" | "restart" | "subscribe">

/** The module that shows the start screen, the invitation and the progress of joining (src/browser/shell). */
export interface Shell {
  /**
   * Starts the tab's node, once. With `isApp`, the shell adds an Invite button and explains waits for a majority. Without
   * the player's `name`, it asks for one. The progress of joining stays on the screen until `arrival` has resolved.
   */
  readonly open: (isApp: boolean, name?: string, entry?: Entry, arrival?: Promise<void>) => Promise<NodeInTab>
  /** See `Room.offerCode`. */
  readonly offerCode: (listener: (offer: CodeOffer) => void, link: () => string) => () => void
  /** Shows the link, its QR code and the players. */
  readonly invite: () => void
  /** Makes the invitation lead to this room. */
  readonly enter: (room: string) => void
  /** The room in the invitation that the player has pasted or been sent after giving a code, or else in the page's URL. */
  readonly invitedRoom: () => string | null
  /** Shows a notice about a rollback or a change of host. */
  readonly announce: Announce
  /** Shows a notice whenever the room has a fault. */
  readonly showFaults: (room: FaultSource) => void
  /** Shows or hides the notice that the moderator has removed the player from the room. */
  readonly showRemoval: (isRemoved: boolean) => void
  /** Shows how much of the first view has arrived. */
  readonly showProgress: (download: Download) => void
  /** Asks whether to wait for absent players, or with null takes the question back. */
  readonly ask: (absence: Absence | null) => void
}

export const loadShell = (folder: string): Promise<Shell> =>
  import(/* @vite-ignore */ /* webpackIgnore: true */ `${folder}shell.js`)

/** In a built site, has the shell show the room's faults, unless the page declares that its app does. */
export const withFaultNotice = <R extends FaultSource>(room: R): R => {
  const folder = siteFolder()
  if (folder === null || document.querySelector("meta[name=hostless-faults][content=app]") !== null) return room
  const check = (): void => {
    if (room.connection.fault === undefined) return
    stop()
    void loadShell(folder).then(({ showFaults }) => showFaults(room))
  }
  const stop = room.subscribe(check)
  check()
  return room
}
