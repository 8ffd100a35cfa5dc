/**
 * What `serve` asks of a peer cluster that runs your own game. Its servers must prove themselves to each other. Unless the
 * operator accepts that a split undoes moves, they also need a majority that survives a restart. Pure.
 */
import { Option } from "effect"
import { quoted } from "../play/List.ts"
import type { Asked } from "./ServeOptions.ts"

export interface OwnPeers {
  readonly election: Asked["election"]
  readonly hasMajority: boolean
  /** Whether `--peer` lists the servers' names, because they have no addresses. */
  readonly hasNames: boolean
  /** Why the server cannot start and which commands would work, or null. */
  readonly problem: (hasInvitation: boolean) => string | null
}

/** Something that the cluster lacks, and the options that supply it. */
interface Lack {
  readonly what: string
  readonly options: string
}

const hasCredentials = ({ transport }: Asked): boolean =>
  typeof transport === "object" && transport !== null && (transport.password !== null || transport.token !== undefined)

const lacksOfMajority = ({ dataDir, name, peer }: Asked, hasNames: boolean): ReadonlyArray<Lack> => {
  const disk = { what: "a data directory on each server", options: "--data-dir DIR" }
  const list = hasNames
    ? { what: "the names of all servers, this one included", options: "--name NAME --peer NAME1,NAME2,NAME3" }
    : { what: "the addresses of all servers, this one included", options: "--peer HOST1,HOST2,HOST3" }
  const isListed = hasNames ? Option.exists(name, (own) => peer.includes(own)) : peer.length > 0
  return [...Option.isNone(dataDir) ? [disk] : [], ...isListed ? [] : [list]]
}

/** Null for a built-in game, which stays open to its network, and for a game between tabs, whose link sets the rules. */
export const of = (asked: Asked, selectedBy: string | null): OwnPeers | null => {
  if (asked.game?.file === undefined || asked.join?.link !== undefined) return null
  const { file, game } = asked.game
  const isCommitted = game.ordering === "committed"
  const hasMajority = isCommitted || asked.quorum || !Option.contains(asked.election, "bully" as const)
  const hasBroker = typeof asked.transport === "object" && asked.transport !== null
  const hasNames = hasMajority && (hasBroker || asked.relayOnly)

  const problem = (hasInvitation: boolean): string | null => {
    const isOpen = !hasInvitation && !hasCredentials(asked)
    const lacks = hasMajority ? lacksOfMajority(asked, hasNames) : []
    if (!isOpen && lacks.length === 0) return null
    const command = (...options: ReadonlyArray<string>): string =>
      `  ${["hostless serve", quoted(file), "…", ...options].join(" ")}`
    const added = lacks.map(({ options }) => options)
    const privately = isOpen ? ["--private"] : []
    const mayUseBully = !isCommitted && !asked.quorum && Option.isNone(asked.election)
    return [
      selectedBy === null
        ? `${game.name} is a committed game, and runs on a peer cluster.`
        : `${selectedBy} selects a peer cluster.`,
      ...isOpen
        ? [
          `To keep strangers out, it needs an invitation${hasBroker ? ", or the broker's credentials in its URL" : ""}.`
        ]
        : [],
      ...lacks.length > 0
        ? [`So that a split undoes no move, it needs ${lacks.map(({ what }) => what).join(", and ")}.`]
        : [],
      isOpen ? "Start the first server like this, and it creates the invitation:" : "Start each server like this:",
      command(...privately, ...added),
      ...isOpen ? ["Give it to each of the others:", command("--private --join INVITATION", ...added)] : [],
      "Keep your other options. A server continues the rooms in its data directory.",
      ...isOpen
        ? [
          "To keep the players' links working, set GAME_KEY to their key, which is \"key\" in the data directory's page.json."
        ]
        : [],
      ...mayUseBully
        ? [
          "Play then needs most of the servers, so of two neither may stop.",
          "To let both sides of a split play on instead, and lose one side's moves:",
          command(...privately, "--election bully")
        ]
        : [],
      `For a single server with new rooms, ${
        selectedBy === null ? "add --storage embedded" : "remove the peer cluster's options"
      } instead.`
    ].join("\n")
  }
  const election = hasMajority && !asked.quorum
    ? Option.orElseSome(asked.election, () => "raft" as const)
    : asked.election
  return { election, hasMajority, hasNames, problem }
}
