/** The lab's service worker. It serves cached files when the network is unavailable. */

/** Injected by scripts/build-lab.js. */
declare const FILES: Array<string>
type Awaiting = (work: Promise<unknown>) => void
declare const self: {
  readonly addEventListener: (
    type: string,
    on: (event: { request: Request; respondWith: Awaiting; waitUntil: Awaiting }) => void
  ) => void
}

export const name = `hostless lab ${location.pathname}`

self.addEventListener(
  "install",
  (event) => event.waitUntil(caches.delete(name).then(() => caches.open(name)).then((cache) => cache.addAll(FILES)))
)

self.addEventListener(
  "fetch",
  (event) =>
    event.respondWith(
      fetch(event.request).catch(() => caches.match(event.request, { ignoreSearch: true, ignoreVary: true }))
    )
)
