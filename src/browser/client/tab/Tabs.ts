/**
 * The one place where a tab's node is started. A page runs one node for each invitation, however many rooms use it. A second
 * node would find its slot locked, and join as a stranger.
 */
import { Redacted } from "effect"
import * as Invitation from "../../../protocol/Invitation.ts"
import type { Found } from "../../../protocol/InvitationLink.ts"
import { MatchIndex } from "../saved/MatchIndex.ts"
import type { StartWorker } from "./EarlyWorker.ts"
import * as Link from "./Link.ts"
import { NodeInTab } from "./NodeInTab.ts"
import type { Page } from "./Page.ts"
import type { SiteSettings } from "./SiteSettings.ts"
import * as Slots from "./Slots.ts"

export interface Setup extends SiteSettings {
  /** Called for each run of the node. */
  readonly worker: StartWorker
  /** Null to start a new game. */
  readonly found: Found | null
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
  /** Adds a user, and returns its `release`. */
  readonly retain: () => () => void
}

/** The link of a saved match, which then leads this tab to that match's seat. Rejects with a `ClientError`. */
export const linkOfSaved = async (page: Page, id: string): Promise<string> => {
  const link = (await MatchIndex.open(page)).get(id, "link")
  Slots.prefer(page, id)
  return link
}

/** The game's link replaces the page's URL at once. Resolves as soon as the Worker has its instructions. */
export const open = async (page: Page, { found: given, worker, ...settings }: Setup): Promise<Lease> => {
  const found = given ?? { invitation: Invitation.create(), match: "", inviter: null }
  const key = Redacted.value(found.invitation)
  if (given === null) Link.show(page, found, found)

  const start = async (before: Started | undefined): Promise<NodeInTab> => {
    await before?.node.then(({ ended }) => ended)
    const node = await NodeInTab.start(page, settings, worker, found, given === null)
    node.moves.add(() => page.nodes.set(Redacted.value(node.place.invitation), started))
    return node
  }
  const known = page.nodes.get(key) as Started | undefined
  const started: Started = known !== undefined && known.users > 0 ? known : { node: start(known), users: 0 }
  const forget = (): void => page.nodes.forEach((one, name) => one === started && page.nodes.delete(name))
  if (started !== known) void started.node.then(({ ended }) => ended).then(forget, forget)
  page.nodes.set(key, started)
  const retain = (): () => void => {
    let isReleased = false
    started.users++
    return () => {
      if (!isReleased && --started.users === 0) node.stop()
      isReleased = true
    }
  }
  const release = retain()
  const node = await started.node
  return { node, release, retain }
}
