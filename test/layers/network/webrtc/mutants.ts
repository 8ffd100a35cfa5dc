/** Mutants of WebRTC signalling. Each scenario is named in `scenarios.ts`. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"

const mutant = (lacks: string, scenario: string, ...edits: Mutant["edits"]): Mutant<string> => ({
  lacks,
  edits,
  scenario,
  caughtBy: new RegExp(`^${scenario}:`)
})

export const mutants: ReadonlyArray<Mutant<string>> = [
  mutant(
    "the encryption of signals",
    "a meeting server sees no names, ids or candidates",
    edit("layers/network/webrtc/MeetingCipher.ts", "Envelope.seal(key, padded, randomBytes)", "padded"),
    edit("layers/network/webrtc/MeetingCipher.ts", "Envelope.open(key, sealed)", "sealed")
  ),
  mutant(
    "dropping replayed signals",
    "a meeting server cannot replay, alter or invent a message",
    edit("layers/network/webrtc/MeetingOver.ts", "!delivered.accept(message.number)", "false")
  ),
  mutant(
    "forwarding signals through the mesh",
    "a meeting server is not needed to restore a link, even after a long outage",
    edit("layers/network/webrtc/MeetingOver.ts", "forwarded.accept(message.number)", "false")
  ),
  mutant(
    "the limit on negotiations",
    "negotiations are limited for each endpoint and in total, and expire",
    edit("layers/network/webrtc/RtcEndpoint.ts", "if (oldest !== null) this.cancel(oldest)", "")
  ),
  mutant(
    "copying heartbeats to a spare route",
    "a pair keeps its link when the player who forwards for it dies, without any server",
    edit("core/network/routes/Ladder.ts", "[this.chosen, ...copies]", "[this.chosen]")
  ),
  mutant(
    "dropping the copies of a message",
    "a pair keeps its link when the player who forwards for it dies, without any server",
    edit("core/network/routes/Multipath.ts", "if (verdict === \"next\") return", "if (verdict !== \"gap\") return")
  ),
  mutant(
    "resending after a gap",
    "frames that the server drops are sent again",
    edit("core/network/routes/Multipath.ts", "this.put(path, PacketKind.gap, 0, nothing)", "")
  ),
  mutant(
    "checking the relays when a peer is cut off",
    "the side that answered changes its address, without frames",
    edit("layers/network/webrtc/RtcEndpoint.ts", "this.meeting.check()", "")
  ),
  mutant(
    "authenticating a session's later connections",
    "another invited node cannot add a connection to a session",
    edit("layers/network/webrtc/RtcConnections.ts", "this.keys?.verify(number, sdp, proof) !== true", "false")
  )
]
