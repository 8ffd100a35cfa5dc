/** The mutants of the rules for members, seats and thin clients. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./scenarios.ts"

const mutant = (lacks: string, scenario: Scenario, caughtBy: RegExp, ...edits: Mutant["edits"]): Mutant<Scenario> => ({
  lacks,
  scenario,
  caughtBy,
  edits
})

const [roster, known] = ["core/network/MemberRoster.ts", "core/network/KnownMembers.ts"]
const [overLinks, sealing] = ["layers/network/links/MembersLinks.ts", "core/network/udp/Sealing.ts"]

const staysOut = "a removed node stays out, also with a fresh key and after the host is killed"
const healing = "a removal reaches the other side of a partition when it heals"
const moderating = "only the oldest member that has not gone moderates"
const moving = "a seat moves only with its current token, which the node that it leaves does not know"
const welcoming = "a server welcomes only clients with its player key, and neither side falls back to plain text"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "locking with each removal",
    staysOut,
    /a fresh key has links/,
    edit(roster, "lock(roster, by, keys.filter((key) => key !== removal.key))", "roster")
  ),
  mutant(
    "enforcing the decisions that a peer reports",
    staysOut,
    /the removed node has links/,
    edit(overLinks, "Effect.zipRight(enforce, save)", "save")
  ),
  mutant(
    "remembering a removed key after an unlock",
    "unlocking admits new keys, but not a removed one",
    /the removed node has links/,
    edit(roster, "roster.removals.some((one) => one.key === key)", "false")
  ),
  mutant(
    "restoring a lock after a restart",
    "a lock survives a restart of every node",
    /a fresh key has links/,
    edit(known, "stored?.roster ?? Rosters.empty", "Rosters.empty")
  ),
  mutant(
    "merging decisions after a partition",
    healing,
    /the removed node has links/,
    edit(known, "Rosters.merge(this.roster, roster)", "this.roster")
  ),
  mutant(
    "admitting members that are briefly away",
    healing,
    /the removed node has links|a member was locked out/,
    edit("layers/network/links/MembersLinks.ts", "known.present(nowMs()).map(({ key }) => key)", "[by]")
  ),
  mutant(
    "the check of the moderator",
    moderating,
    /a member may lock/,
    edit("layers/network/links/MembersLinks.ts", "moderator?.key !== by", "false")
  ),
  mutant(
    "a successor for a moderator that has gone",
    moderating,
    /the oldest member does not moderate/,
    edit(known, " && isAround(one, succeedAfterMs, nowMs)", "")
  ),
  mutant(
    "protecting the founder from its stand-in",
    moderating,
    /the stand-in may remove the founder/,
    edit("layers/network/links/MembersLinks.ts", "!known.isOlderThan(member)", "false")
  ),
  mutant(
    "the token to move a seat",
    moving,
    /the seat is not at node 1/,
    edit("core/room/Seats.ts", "isThere && record.awaySince !== null ?", "!isThere || record.awaySince !== null ?")
  ),
  mutant(
    "the token to move a committed seat",
    "a seat of a committed game moves only with its current token",
    /the seat is not at node 1/,
    edit("core/room/Seats.ts", "isThere && record.awaySince !== null ?", "!isThere || record.awaySince !== null ?")
  ),
  mutant(
    "the check of a seat's proof",
    moving,
    /the seat is not at node 1/,
    edit("core/room/SeatTokens.ts", "(current?.hash ?? tokenHash)", "tokenHash")
  ),
  mutant(
    "replacing a seat's token",
    moving,
    /the token stays/,
    edit("core/room/Seats.ts", "[{ ...event, current: next }]", "[event]")
  ),
  mutant(
    "a fresh salt for a derived token",
    "a released client's seat moves with a derived token, which each move spends",
    /a token was used again/,
    edit("layers/clients/SeatsHeld.ts", "node, randomToken())", "node, node.replaceAll('-', ''))")
  ),
  mutant(
    "the player key at a server",
    welcoming,
    /a client without the key is welcomed/,
    edit("layers/clients/sessions/ClientGatewayUdp.ts", "sessions.invitation !== undefined", "false")
  ),
  mutant(
    "encryption at a thin client",
    welcoming,
    /a client with the key talks in clear/,
    edit("layers/clients/GameClientRemote.ts", "playerKey !== undefined", "false")
  ),
  mutant(
    "the check of a server's key",
    "a player cannot pose as a server",
    /the client trusts another player/,
    edit(sealing, "!this.keys.trusts(session.remoteKey)", "false")
  ),
  mutant(
    "refusing plain datagrams on a sealed connection",
    "replayed, altered and plain datagrams are all rejected",
    /a forged datagram was delivered/,
    edit("layers/network/udp/UdpConnection.ts", "sealing.receive(datagram)", "sealing.receive(datagram) ?? datagram")
  ),
  mutant(
    "the replay window of a thin client's datagrams",
    "replayed, altered and plain datagrams are all rejected",
    /a forged datagram was accepted/,
    edit("core/network/noise/Ciphers.ts", "accepted[counter % accepted.length] = counter", "")
  ),
  mutant(
    "binding a handshake to its connection",
    "a recorded handshake does not open another connection",
    /a recorded handshake was answered/,
    edit(sealing, "concatBytes(protocol, this.header.subarray(2))", "protocol")
  )
]
