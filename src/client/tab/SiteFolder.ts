/** Finds the files that `hostless build` adds to a page. */
import type { Announce } from "../News.ts"
import type { Absence, NodeInTab } from "./NodeInTab.ts"

/** The URL of the folder with the node's Worker and the start screen. Null unless `hostless build` made this page. */
export const siteFolder = (): string | null => {
  const folder = globalThis.document?.querySelector<HTMLMetaElement>("meta[name=hostless-site]")?.content
  return folder === undefined ? null : new URL(folder, location.href).href
}

/** The module that shows the start screen, the invitation and the progress of joining (src/web/shell). */
export interface Shell {
  /** Starts the tab's node, once. With `isApp`, the shell adds an Invite button and explains waits for a majority. */
  readonly open: (isApp: boolean) => Promise<NodeInTab>
  /** Shows the link and its QR code. */
  readonly invite: () => void
  /** Shows a notice about a rollback or a change of host. */
  readonly announce: Announce
  /** Asks whether to wait for absent players, or with null takes the question back. */
  readonly ask: (absence: Absence | null) => void
}

export const loadShell = (folder: string): Promise<Shell> =>
  import(/* @vite-ignore */ /* webpackIgnore: true */ `${folder}shell.js`)
