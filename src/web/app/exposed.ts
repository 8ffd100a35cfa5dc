/** `window.__hostless`: the page's state, for browser tests. It is not a stable API and contains no secrets. */
import type { Registry } from "@effect-atom/atom-react"
import * as Views from "../../core/screen/Views.ts"
import type { Controller } from "./Controller.ts"
import * as state from "./state.ts"

const exposed = (controller: Controller, registry: Registry.Registry) => ({
  /** The latest view, or null before the first. */
  get view() {
    return controller.play.shown?.view ?? null
  },
  get epoch() {
    return controller.play.shown?.epoch ?? null
  },
  /** The state of the Raft log, if Raft elects the host. */
  get log() {
    return registry.get(state.cluster)?.log ?? null
  },
  get rooms() {
    return registry.get(state.cluster)?.rooms ?? []
  },
  /** The player's seat, or null while watching. */
  get seat() {
    return controller.play.seat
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
    return controller.play.draw(performance.now())?.points ?? {}
  },
  /** The player's inputs: the last acknowledged number and hash, and the counts of pending and disputed ones. */
  get inputs() {
    const { ledger } = controller.play
    return ledger === null ? null : {
      acknowledged: ledger.acknowledged,
      waiting: ledger.pending.length,
      disputed: ledger.disputed
    }
  },
  get counters() {
    return { ...controller.client.session.counters, regressions: controller.client.session.views.regressions }
  },
  /** Simulates losing the next delta. */
  dropBase: () => {
    const { client } = controller
    client.session = { ...client.session, views: Views.reconnect(client.session.views) }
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
