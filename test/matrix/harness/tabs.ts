/** Browser tabs. Each player's tab is a node with that player's name. */
import type { Room, TabStatus } from "../../../src/browser/client/index.ts"
import { Browser } from "../../layers/tab/evenings/Browser.ts"
import { internetIn, Tab } from "../../layers/tab/evenings/Tab.ts"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Cuts } from "./Cuts.ts"
import type { Driver } from "./Driver.ts"

interface Page {
  readonly tab: Tab
  room?: Room
  status?: TabStatus
}

export const tabs = async (world: World, cuts: Cuts): Promise<Driver> => {
  const internet = await internetIn(world)
  const pages = new Map<string, Page>()
  const opened: Array<Tab> = []
  const ownerOf = (home: number): string => opened.find(({ homes }) => homes.includes(home))!.name
  internet.reach = (one, other) => cuts.separate(ownerOf(one), ownerOf(other)) ? null : "direct"
  cuts.listeners.add(() => opened.forEach((tab) => tab.narrow(cuts.bytesPerMs(tab.name))))
  const open = (): ReadonlyArray<Page> => [...pages.values()].filter(({ tab }) => tab.isOpen)
  const isHost = ({ room }: Page): boolean =>
    room?.connection.host != null && room.connection.host === room.connection.node
  /** After a cut, two tabs may meet through a third. Until they connect directly, closing it splits them again. */
  const isForwarded = ({ status }: Page): boolean => status?.routes?.peers.some(({ via }) => via !== null) === true

  return {
    founders: [],
    isUp: (node) => pages.get(node)?.tab.isOpen === true,
    start: null,
    join: async (player, { through: _, ...options }) => {
      const before = pages.get(player)?.tab
      const url = (before ?? opened[0])?.url
      const page: Page = {
        tab: new Tab(world, internet, before?.browser ?? new Browser(player), player, url, before?.session)
      }
      pages.set(player, page)
      opened.push(page.tab)
      page.tab.narrow(cuts.bytesPerMs(player))
      const onStatus = (status: TabStatus) => {
        page.status = status
        options.onStatus?.(status)
      }
      return page.room = await page.tab.host({ ...options, onStatus })
    },
    end: async (node, how) => pages.get(node)!.tab.close(how === "stop" ? "close" : "crash"),
    freeze: (node) => pages.get(node)!.tab.freeze(false),
    wipe: (node) => void pages.delete(node),
    holders: async () => open().map((page) => ({ node: page.tab.name, isHost: isHost(page) })),
    isSettled: async () => {
      const host = open().find(isHost)?.room!.connection.node
      return !open().some(isForwarded) &&
        open().every(({ room }) =>
          room?.connection.host === host && ["connected", "suspended"].includes(room?.connection.status ?? "")
        )
    },
    service: () => {
      throw new Error("A tab's node is in a Worker.")
    }
  }
}
