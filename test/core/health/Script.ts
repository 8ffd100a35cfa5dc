/**
 * Drives one node's failure detector with text commands and prints its outputs. Node `A` is linked to peers that send
 * heartbeats at the same rate, 10 ms after it. An echo is held for 6 ms, so a round trip takes 4 ms.
 *
 * ```
 * up B [via C]        a link comes up; after `renewed`, it is a new connection to the same process
 * down B [renewed]    a link goes down
 * way B WAY           what happens to heartbeats from now on: `well`; `stopped`: B neither sends, receives nor counts;
 *                     `cut`: B sends, but nothing passes; `mute`: nothing from B; `deaf`: nothing to B;
 *                     `linked`: only the link works, in both directions; `unlinked`: everything but the link works
 * follow B REIGN      the reign that B reports, such as 3.B, or none
 * reign REIGN         the reign that A has accepted
 * hold N              the number of events in A's logs
 * holds B N [BEHIND]  the number in B's logs, and how far behind it reports being while stalled
 * forged B N ECHO     a forged heartbeat with these numbers arrives in B's name
 * run MS              advances time and prints outputs, but heartbeats only when their route changes
 * beats               advances by one heartbeat and prints it
 * show                prints the state of all peers
 * ```
 */
import {
  type HeartbeatContent,
  initial,
  invariants,
  type Linked,
  type Output
} from "../../../src/core/election/health/State.ts"
import { step } from "../../../src/core/election/health/Step.ts"
import type { Epoch, PeerId } from "../../../src/protocol/Ids.ts"
import type { ReignRef } from "../../../src/protocol/Reign.ts"

type Way = "well" | "stopped" | "cut" | "mute" | "deaf" | "linked" | "unlinked"

const answersAfterMs = 10
const echoAgeMs = 6

/** A simulated peer that only sends heartbeats. */
class Other {
  way: Way = "well"
  reign: ReignRef | null = null
  held = 0
  behind: number | null = null
  /** The bytes received from it over the link. */
  streamed = 0
  private number = 0
  private heard = 0
  private heardAt = 0
  private passed = 0

  /** Its reply to the heartbeat with this number, sent over the route `by`, or null if none arrives. */
  heartbeat(number: number, now: number, by: string | undefined): HeartbeatContent | null {
    if (this.way === "stopped") return null
    if (this.way !== "cut" && this.way !== "deaf" && (this.way !== "linked" || by !== "datagram")) {
      this.heard = number
      this.heardAt = now - echoAgeMs
      if (this.way !== "linked" && by !== "link") this.passed = number
    }
    this.number++
    if (this.way === "cut" || this.way === "mute") return null
    if (this.way !== "unlinked") this.streamed++
    const { behind, heard, heardAt, held, passed, reign } = this
    return {
      number: this.number,
      echo: heard,
      echoAgeMs: heard === 0 ? 0 : now - heardAt,
      passed,
      reign,
      held,
      ...(behind === null ? {} : { behind })
    }
  }
}

const nameOf = (reign: ReignRef | null): string => reign === null ? "none" : `${reign.epoch}.${reign.host}`

const reignOf = (name: string): ReignRef | null => {
  if (name === "none") return null
  const [epoch, host] = name.split(".")
  return { epoch: Number(epoch) as Epoch, host: host as PeerId }
}

export class Script {
  readonly options = { beatEveryMs: 50, suspectAfterMs: 250, abandonAfterMs: 2_000, stalledAfterMs: 2_000 }
  readonly state = initial<Linked>(this.options, null)
  private readonly others = new Map<PeerId, Other>()
  private readonly ways = new Map<PeerId, string>()
  private now = 0
  private held = 0
  private said: Array<string> = []

  /** Runs a command and returns its output. */
  take(command: string): ReadonlyArray<string> {
    this.said = []
    const [verb, ...words] = command.split(" ")
    const peer = words[0] as PeerId
    switch (verb) {
      case "up":
        if (!this.state.peers.has(peer)) this.others.set(peer, new Other())
        this.feed({
          _tag: "up",
          now: this.now,
          peer: { peerId: peer, via: words.slice(2).map((word) => word as PeerId) }
        })
        break
      case "down":
        this.feed({ _tag: "down", peerId: peer, renewed: words[1] === "renewed" })
        break
      case "way":
        this.others.get(peer)!.way = words[1] as Way
        break
      case "follow":
        this.others.get(peer)!.reign = reignOf(words[1]!)
        break
      case "reign":
        this.state.reign = reignOf(words[0]!)
        break
      case "hold":
        this.held = Number(words[0])
        break
      case "holds": {
        const [held, behind = null] = words.slice(1).map(Number)
        Object.assign(this.others.get(peer)!, { held, behind })
        break
      }
      case "forged": {
        const heartbeat = { number: Number(words[1]), echo: Number(words[2]), echoAgeMs: 0, passed: 0, reign: null }
        this.feed({ _tag: "heard", now: this.now, from: peer, heartbeat, way: "datagram" })
        break
      }
      case "run":
        for (const end = this.now + Number(words[0]); this.now < end;) this.turn(false)
        break
      case "beats":
        this.turn(true)
        break
      case "show":
        for (const [id, entry] of this.state.peers) {
          const { heardAt, patience, reign, rttMs, suspect } = entry
          const state = suspect ? "suspect" : "up"
          this.said.push(
            `${id} ${state}, silent ${this.now - heardAt} of ${patience.ms}, round trip ${rttMs ?? "?"}, follows ${
              nameOf(reign)
            }`
          )
        }
        break
      default:
        throw new Error(`no such command: ${command}`)
    }
    return this.said
  }

  /** Advances by one heartbeat interval. */
  private turn(tells: boolean): void {
    const due = this.now + this.options.beatEveryMs
    const streamed = (peer: PeerId) => this.others.get(peer)?.streamed ?? 0
    this.feed({ _tag: "tick", now: this.now, held: this.held, streamed }, tells)
    this.now += answersAfterMs
    for (const [from, other] of this.others) {
      const heartbeat = other.heartbeat(this.state.sent, this.now, this.ways.get(from))
      const way = other.way === "linked" ? "link" : "datagram"
      if (heartbeat !== null) this.feed({ _tag: "heard", now: this.now, from, heartbeat, way }, tells)
    }
    this.now = due
  }

  private feed(input: Parameters<typeof step<Linked>>[1], tells = false): void {
    for (const output of step(this.state, input)) this.tell(output, tells)
    const broken = invariants(this.state)
    if (broken.length > 0) throw new Error(`after ${input._tag} at ${this.now}: ${broken.join("; ")}`)
  }

  private tell(output: Output<Linked>, tells: boolean): void {
    const say = (what: string): unknown => this.said.push(`${this.now} ${what}`)
    switch (output._tag) {
      case "beat": {
        const { heartbeat: { echo, echoAgeMs, number, reign }, to: { peerId }, way } = output
        const before = this.ways.get(peerId)
        this.ways.set(peerId, way)
        if (tells) {
          return void say(`to ${peerId} by ${way}: ${number}, echo ${echo} of ${echoAgeMs} ms ago, ${nameOf(reign)}`)
        }
        if (before !== way) say(`beats to ${peerId} go by ${way}`)
        return
      }
      case "suspected": {
        const deaf = output.deafMs === null ? "" : `, deaf for ${output.deafMs}`
        return void say(`suspected ${output.peerId}, silent for ${output.silentMs}${deaf}`)
      }
      case "reported":
        return void say(`reported ${output.peerId} ${nameOf(output.reign)}`)
      case "stalled": {
        const { behind, peerId } = output
        return void say(`${peerId ?? "A"} ${behind === null ? "gets events" : `is stalled, ${behind} behind`}`)
      }
      case "here":
        return
      case "recovered":
      case "renew":
      case "abandon":
        return void say(`${output._tag} ${output.peerId}`)
      case "wake":
        if (tells) say(`wakes in ${output.afterMs}`)
    }
  }
}
