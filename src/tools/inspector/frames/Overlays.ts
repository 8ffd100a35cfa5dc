/** Closes Vite's error overlays in the frames, where they would hide a position that the developer has asked for. */
export const closeOverlays = (): void => {
  for (const frame of document.querySelectorAll("iframe")) {
    frame.contentDocument?.querySelector<Element & { close(): void }>("vite-error-overlay")?.close()
  }
}
