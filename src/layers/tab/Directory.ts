/** The cards of a party's tabs, as this tab knows them. `DirectoryExchange` keeps them current. */
import { Context, Effect, Layer, type Scope } from "effect"
import type { Entry } from "../../core/tab/roles/CardTable.ts"
import type { Card, CardChange } from "../../protocol/Card.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { TabPresence } from "../../services/tab/TabPresence.ts"
import { TabGame } from "./TabGame.ts"

export type { Entry }

export interface DirectoryService {
  readonly own: () => Card
  /** Changes this tab's card. Values that it already has cause no traffic. */
  readonly set: (change: CardChange) => void
  /** The other tabs that are present. Node processes have no card. */
  readonly others: () => ReadonlyMap<PeerId, Entry>
  /** This replica's host, or for a light client that of a linked replica. */
  readonly host: () => PeerId | null
  /** False while a newcomer may still have to fill a vacancy. It does not report `playing` until then. */
  readonly isSettled: () => boolean
  /** Calls the listener after any of the above has changed, until the scope closes. The listener may call `set`. */
  readonly watch: (listener: () => void) => Effect.Effect<void, never, Scope.Scope>
  readonly setOthers: (others: ReadonlyMap<PeerId, Entry>) => void
  readonly settle: () => void
}

export class Directory extends Context.Tag("hostless/tab/Directory")<Directory, DirectoryService>() {}

/** The cards of the other tabs that have been admitted and are linked with the party. */
export const linkedCards = (directory: DirectoryService): ReadonlyArray<Card> =>
  [...directory.others().values()].flatMap(({ card, via }) => via === "meeting" ? [] : card)

export const make = (first: Card): DirectoryService => {
  const listeners = new Set<() => void>()
  let own = first
  let isSettled = false
  let pending = 0
  let others: ReadonlyMap<PeerId, Entry> = new Map()

  const notify = (): void => {
    if (pending++ > 0) return
    try {
      for (let done = 0; done < pending;) {
        done = pending
        for (const listener of listeners) listener()
      }
    } finally {
      pending = 0
    }
  }
  const isNews = ([key, value]: [string, unknown]): boolean =>
    JSON.stringify(value) !== JSON.stringify(own[key as keyof Card])

  return {
    own: () => own,
    set: (change) => {
      if (!Object.entries(change).some(isNews)) return
      const fields = Object.entries({ ...own, ...change, revision: own.revision + 1 })
      own = Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as unknown as Card
      notify()
    },
    others: () => others,
    host: () =>
      (own.role === "replica"
        ? own
        : [...others.values()].find(({ card, via }) => via === "link" && card.host !== undefined)?.card)?.host ?? null,
    isSettled: () => isSettled,
    watch: (listener) =>
      Effect.asVoid(Effect.acquireRelease(
        Effect.sync(() => listeners.add(listener)),
        () => Effect.sync(() => listeners.delete(listener))
      )),
    setOthers: (entries) => {
      others = entries
      notify()
    },
    settle: () => {
      if (isSettled) return
      isSettled = true
      notify()
    }
  }
}

export const layer = Layer.effect(
  Directory,
  Effect.gen(function*() {
    const [{ incarnation, peerId: id }, game, presence] = yield* Effect.all([NodeIdentity, TabGame, TabPresence])
    return make({ id, incarnation, revision: 0, rules: game.rules, tab: presence() ?? "visible", role: "light" })
  })
)
