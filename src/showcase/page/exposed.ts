/** `window.__hostless`: the page's state, for browser tests. It is not a stable API and contains no secrets. */
import type { Registry } from "@effect-atom/atom-react"
import type { Controller } from "./Controller.ts"
import * as state from "./state.ts"

const exposed = (controller: Controller, registry: Registry.Registry) => ({
  /** The latest view, or null before the first. */
  get view() {
    return controller.session.details.view
  },
  get epoch() {
    return controller.session.details.epoch
  },
  /** The state of the Raft log, if Raft elects the host. */
  get log() {
    return registry.get(state.cluster)?.log ?? null
  },
  /** The cluster's nodes, which between tabs are the replicas. */
  get nodes() {
    return registry.get(state.cluster)?.nodes ?? []
  },
  get rooms() {
    return registry.get(state.cluster)?.rooms ?? []
  },
  /** The player's seat, or null while watching. */
  get seat() {
    return controller.session.details.seat
  },
  get stance() {
    return registry.get(state.presence).stance
  },
  get room() {
    return registry.get(state.presence).room
  },
  get link() {
    return registry.get(state.link)._tag
  },
  /** Names of the nodes that this page can move to. */
  get elsewhere() {
    return registry.get(state.cluster)?.elsewhere.map(({ name }) => name) ?? []
  },
  /** The banner's text, or null if there is none. */
  get banner() {
    const banner = registry.get(state.banner)
    return banner === null ? null : [banner.title, banner.detail].filter((text) => text !== null).join(" ")
  },
  /** The title of the halt card, or null if there is none. */
  get halt() {
    return registry.get(state.halt)?.title ?? null
  },
  /** The drawn position of each tracked object, by name. */
  get points() {
    return controller.session.room?.frame().points ?? {}
  },
  /** The player's inputs: the last acknowledged number and hash, and the counts of pending and disputed ones. */
  get inputs() {
    return controller.session.details.inputs
  },
  get counters() {
    return controller.session.details.counters
  }
})

declare global {
  interface Window {
    __hostless?: Readonly<ReturnType<typeof exposed>>
  }
}

export const exposeForTests = (controller: Controller, registry: Registry.Registry): void => {
  window.__hostless = exposed(controller, registry)
}
