/**
 * Explains why play is blocked and what to do about it. A halt lasts until someone acts or something comes back online.
 * Interruptions of a few seconds are shown as a `Banner` instead.
 */
import type { ConnectionState, Reload, SessionDetails } from "../../../browser/client/index.ts"
import { explain } from "../../../core/diagnosis/Explain.ts"
import { majority } from "../../../core/raft/Quorum.ts"
import type { Cluster } from "../../../protocol/Session.ts"
import { listed, wording, words } from "../words/words.ts"

export interface Halt {
  readonly title: string
  /** The cause. */
  readonly because: string
  /** What the player should do, or what will happen automatically. */
  readonly todo: string
  /** What has happened to the player's seat. */
  readonly seat: string | null
  /** Set when the majority is lost: the missing members, and how many of all members are needed. */
  readonly majority: {
    readonly missing: ReadonlyArray<string>
    readonly needed: number
    readonly of: number
  } | null
  /** Set if the game's rules have failed, which blocks only this room. */
  readonly fault?: { readonly canRestart: boolean }
}

/** What the page knows about its node and the rest of the cluster. */
export interface NodeContext {
  readonly link: SessionDetails["link"]
  /** The node's name, or null if the page never connected. */
  readonly node: string | null
  /** Whether the browser runs on the same machine as the node. */
  readonly isHere: boolean
  /** The last known names of the other nodes. */
  readonly others: ReadonlyArray<string>
  /** Whether the player has a seat, and how long it stays reserved after a disconnect. */
  readonly plays: boolean
  readonly seatKeptMs: number | null
  /** Whether the node stores the match and the page's key, so that the page resumes when the node restarts. */
  readonly resumes?: boolean
}

const halt = (title: string, because: string, todo: string, rest: Partial<Halt> = {}): Halt => ({
  title,
  because,
  todo,
  seat: null,
  majority: null,
  ...rest
})

const open = ({ isHere }: NodeContext): string =>
  isHere
    ? words.halt.startAgain
    : words.halt.askThere

/** A sentence about who is still playing, as far as the page knows. */
const without = ({ others }: NodeContext): string =>
  others.length === 0
    ? words.halt.nobodyElse
    : words.halt.playOn(listed(others), others.length)

const seatOf = ({ link, others, plays, seatKeptMs }: NodeContext, nowMs: number): string | null => {
  if (!plays || seatKeptMs === null || link.silentSinceMs === null || others.length === 0) return null
  const left = Math.ceil((seatKeptMs - (nowMs - link.silentSinceMs)) / 1_000)
  return left > 0 ? words.halt.seatKept(left) : words.halt.seatGone
}

/** The page cannot tell whether the other nodes are down too, so it does not claim that they play on or drop the seat. */
const untilRestart = (title: string, { isHere, others, plays, seatKeptMs }: NodeContext): Halt => {
  const seat = others.length === 0 || seatKeptMs === null
    ? words.halt.seatSaved
    : words.halt.seatSavedUnless(Math.round(seatKeptMs / 1_000))
  return halt(title, words.halt.matchSaved, isHere ? words.halt.restartHere : words.halt.awaitRestart, {
    seat: plays ? seat : null
  })
}

const ended = (
  why: Extract<SessionDetails["link"]["standing"], { _tag: "ended" }>["why"],
  around: NodeContext,
  nowMs: number
): Halt => {
  const { isHere, node, resumes = false } = around
  const name = isHere ? words.halt.program : node ?? words.halt.thisNode
  const seat = seatOf(around, nowMs)
  switch (why) {
    case "left": {
      const title = isHere ? words.halt.endedHere : words.halt.ended(name)
      return resumes ? untilRestart(title, around) : halt(title, without(around), open(around), { seat })
    }
    case "gone": {
      const title = isHere ? words.halt.goneHere : words.halt.gone(name)
      return resumes ? untilRestart(title, around) : halt(
        title,
        `${words.halt.noAnswer} ${around.node === null ? "" : without(around)}`.trimEnd(),
        isHere ? open(around) : `${open(around)} ${words.halt.networkBack}`,
        { seat }
      )
    }
    case "renewed":
      return halt(
        words.halt.renewed(name),
        words.halt.renewedBecause,
        isHere ? words.halt.keyTodo : words.halt.askThere,
        { seat }
      )
    case "key":
      return halt(
        words.halt.key,
        words.halt.keyBecause,
        words.halt.keyTodo
      )
    case "full":
      return halt(
        words.halt.full,
        words.halt.fullBecause(name),
        words.halt.fullTodo
      )
    case "walled":
      return halt(
        words.halt.walled,
        words.halt.walledBecause(name),
        words.halt.walledTodo
      )
  }
}

/** The halt for a lost connection. Null while connected or still reconnecting. */
export const ofLink = (around: NodeContext, nowMs: number): Halt | null =>
  around.link.standing._tag === "ended" ? ended(around.link.standing.why, around, nowMs) : null

export const ofUpdate = (reload: Reload): Halt =>
  halt(words.halt.updated, words.halt.updatedBecause, words.halt.updatedTodo[reload])

export const ofFault = ({ canRestart, kind }: NonNullable<ConnectionState["fault"]>, awaitsSeat: boolean): Halt =>
  halt(words.fault[kind], words.fault.because, canRestart ? words.fault.waitOrRestart : words.fault.wait, {
    seat: awaitsSeat ? words.fault.seatLater : null,
    fault: { canRestart }
  })

/** The halt for a cluster that cannot make progress. Null if it can, or has only been waiting briefly. */
export const ofCluster = (
  {
    behind,
    deploy,
    diagnoses: [diagnosis] = [],
    epoch,
    host,
    isStorageFailing,
    missing,
    servers,
    updating,
    voters = 0,
    waitsFor
  }:
    & Pick<
      Cluster,
      "behind" | "diagnoses" | "host" | "isStorageFailing" | "missing" | "servers" | "updating" | "voters" | "waitsFor"
    >
    & Partial<Pick<Cluster, "deploy" | "epoch">>,
  nameOf: (node: string) => string = (node) => node
): Halt | null => {
  if (servers === "unavailable") {
    const because = isStorageFailing ? words.halt.storageBecause : words.halt.serversBecause
    return halt(words.halt.servers, because, words.halt.serversTodo)
  }
  if (behind !== undefined) {
    return halt(
      words.halt.behind(host === null ? words.halt.itsHost : nameOf(host.name)),
      words.halt.behindBecause(behind),
      words.halt.behindTodo
    )
  }
  if (waitsFor !== undefined) {
    return halt(
      words.halt.broker,
      words.halt.brokerBecause,
      words.halt.brokerTodo
    )
  }
  if (deploy?.inForce !== undefined && deploy.inForce > deploy.version) {
    return halt(words.halt.updated, words.halt.supersededBecause, words.halt.supersededTodo)
  }
  if (updating !== undefined) {
    return halt(words.halt.missing(listed(updating.map(nameOf))), words.halt.updatingBecause, words.halt.updatingTodo)
  }
  if (missing !== undefined) {
    const here = voters - missing.length
    const needed = majority(voters)
    const names = missing.map(nameOf)
    return halt(
      words.halt.missing(listed(names)),
      words.halt.missingBecause(needed, voters, here),
      words.halt.missingTodo,
      { majority: { missing: names, needed, of: voters } }
    )
  }
  // A node that has no epoch has never reached the game.
  if (diagnosis === undefined || epoch !== null) return null
  const { advice, message } = explain({ ...diagnosis, peer: diagnosis.peer && nameOf(diagnosis.peer) }, wording)
  return halt(wording.cannotJoin, message, advice)
}
