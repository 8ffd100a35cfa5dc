/** Mutants of private clusters. */
import { type Edit, edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./scenarios.ts"

const mutant = (
  lacks: string,
  scenario: Scenario,
  finding: string,
  ...edits: ReadonlyArray<Edit>
): Mutant<Scenario> => ({
  lacks,
  edits,
  scenario,
  caughtBy: new RegExp(`^private: ${finding}`)
})

const mesh = "layers/network/links/LinkMesh.ts"
const plainRelays = [
  edit(mesh, "this.options.privacy?.judgeKey(link) ?? null", "link.session && this.options.privacy?.judgeKey(link)"),
  edit(
    mesh,
    "this.options.privacy?.handshake(role)",
    "via.length > 0 ? undefined : this.options.privacy?.handshake(role)"
  ),
  edit(
    mesh,
    "this.options.privacy?.judge(link, other) ?? null",
    "link.session && this.options.privacy?.judge(link, other)"
  )
]

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "the invitation in the handshake",
    "a node without the invitation gets no link and no answer",
    "a stranger was linked",
    edit(
      "layers/network/links/Privacy.ts",
      "prologue, psk, randomBytes })",
      "prologue, psk: new Uint8Array(32), randomBytes })"
    )
  ),
  mutant(
    "the lookup of a key in the database",
    "a server on a copy of the database gets no link",
    "a copy was linked",
    edit("core/cluster/KeyRing.ts", "if (this.has(key)) return", "if (true) return")
  ),
  mutant(
    "the lookup of a key that comes with the invitation",
    "a server on a copy of the database gets no link, even with the invitation",
    "a copy was linked",
    edit("layers/network/links/Privacy.ts", "hasDatabase ? this.lookUp(key) : null", "null")
  ),
  mutant(
    "the pause between lookups",
    "strangers cause at most one read of the database a second, and keep no server out",
    "strangers kept the database busy",
    edit(
      "layers/server/placement/TrustedKeysStored.ts",
      "hasChanged ? pauseMs.changed : pauseMs.unchanged",
      "pauseMs.changed"
    )
  ),
  mutant(
    "a link key that players cannot derive",
    "a player key opens no link and announces no node",
    "a player key opened a link",
    edit("protocol/Invitation.ts", "deriveKey(secret, \"links\")", "clientKeysOf(playerKeyOf(invitation)).sessions")
  ),
  mutant(
    "keeping players from announcing nodes",
    "a player key opens no link and announces no node",
    "a player announced a node",
    edit("layers/network/discovery/SealedCalls.ts", "kind === \"seek\" || kind === \"prove\" ? call : null", "call")
  ),
  mutant(
    "encrypted announcements",
    "nothing can be read on TCP",
    "read in clear",
    edit("layers/network/discovery/SealedCalls.ts", "if (invitation === undefined) return [none]", "return [none]")
  ),
  mutant(
    "the check of a record's tag",
    "an altered record is not delivered",
    "an altered record was delivered",
    edit(
      "core/network/noise/Ciphers.ts",
      "cipherAt(key, counter).decrypt(sealed)",
      "cipherAt(key, counter).encrypt(sealed.subarray(0, -16)).subarray(0, -16)"
    )
  ),
  mutant(
    "a stream's counter",
    "a repeated record is not delivered",
    "a repeated record was delivered",
    edit("core/network/noise/Ciphers.ts", "this.counter += 1", "return")
  ),
  mutant(
    "the replay window of heartbeats",
    "only fresh heartbeats from their sender are heard",
    "a stale heartbeat was heard",
    edit("core/network/noise/Ciphers.ts", "counter <= this.newest - accepted.length", "false")
  ),
  mutant(
    "refusing plain heartbeats",
    "only fresh heartbeats from their sender are heard",
    "a forged heartbeat was heard",
    edit(
      "layers/network/health/HeartbeatIntake.ts",
      "if (invitation !== undefined) return privateHeartbeatOf",
      "if (invitation !== undefined && opened(datagram) === null) return privateHeartbeatOf"
    )
  ),
  mutant(
    "the check of a heartbeat's sender",
    "only fresh heartbeats from their sender are heard",
    "a forged heartbeat was heard",
    edit("layers/network/health/HeartbeatIntake.ts", "heartbeat?.from === proven?.from ? heartbeat : null", "heartbeat")
  ),
  mutant("encryption through relays", "a relaying node cannot read", "the relay read a message", ...plainRelays),
  mutant("authentication through relays", "a relaying node cannot forge", "the relay forged a message", ...plainRelays),
  mutant(
    "the check of an id against its key",
    "an id that is the hash of a key needs that key",
    "an impostor was linked",
    edit("layers/network/links/Privacy.ts", "idOfKey(link.session!.remoteKey) === peerId", "true")
  ),
  mutant(
    "remembering the first key of an older id",
    "an older id needs the key that it first had, also after a restart",
    "an impostor was linked",
    edit("layers/network/links/Privacy.ts", "refusal === null && !isKeyed(peerId)", "false")
  ),
  mutant(
    "judging a key before the introduction",
    "a gate closes and refuses links, and says why",
    "a refused node got an introduction",
    edit("layers/network/links/Link.ts", "this.owner.judgeKey(this)", "null")
  ),
  mutant(
    "a guest's wait in bully elections",
    "a guest founds no game, with bully elections",
    "a guest founded a game",
    edit("core/election/bully/Draft.ts", "this.state.options.guest === true", "false")
  ),
  mutant(
    "a guest's wait for a Raft group",
    "a guest founds no game, with Raft",
    "a guest founded a game",
    edit("layers/consensus/group/GroupFollowing.ts", "guest === true", "false")
  )
]
