/**
 * The one place where a tab's node is started. A page runs one node for each invitation, however many rooms use it. A second
 * node would find its slot locked, and join as a stranger.
 */
import * as Invitation from "../../protocol/Invitation.ts"
import * as Link from "./Link.ts"
import { NodeInTab, type SiteSettings } from "./NodeInTab.ts"
import type { Page } from "./Page.ts"
import * as Slots from "./Slots.ts"

export interface Setup extends SiteSettings {
  readonly worker: () => Worker
  /** Null to start a new game. */
  readonly invitation: Invitation.Invitation | null
}

/** A node, and the number of rooms that use it. */
interface Started {
  readonly node: Promise<NodeInTab>
  users: number
}

export interface Lease {
  readonly node: NodeInTab
  /** The node stops when its last user has called this. */
  readonly release: () => void
}

/** The game's link replaces the page's URL at once. Resolves as soon as the Worker has its instructions. */
export const open = async (page: Page, { invitation: given, worker, ...settings }: Setup): Promise<Lease> => {
  const invitation = given ?? Invitation.create()
  const { topic } = Invitation.keysOf(invitation)
  const link = Link.linkTo(invitation, page.url())
  if (Link.joinIn(page.url()) !== Link.joinIn(link)) page.replaceUrl(link)

  const start = async (before: Started | undefined): Promise<NodeInTab> => {
    await before?.node.then(({ ended }) => ended)
    let node: NodeInTab | undefined
    const slot = await Slots.take(
      page,
      topic,
      given === null,
      () => node?.end("Another tab has taken over this tab's seat.")
    )
    try {
      return node = new NodeInTab(page, worker(), invitation, link, slot, settings)
    } catch (error) {
      slot.release()
      throw error
    }
  }
  const known = page.nodes.get(topic) as Started | undefined
  const started = known !== undefined && known.users > 0 ? known : { node: start(known), users: 0 }
  const forget = (): void => void (page.nodes.get(topic) === started && page.nodes.delete(topic))
  if (started !== known) void started.node.then(({ ended }) => ended).then(forget, forget)
  page.nodes.set(topic, started)
  started.users++
  const node = await started.node
  let isReleased = false
  const release = (): void => {
    if (!isReleased && --started.users === 0) node.stop()
    isReleased = true
  }
  return { node, release }
}
