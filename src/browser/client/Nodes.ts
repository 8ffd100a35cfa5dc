/** Chooses the node to connect to, and explains why there is none. */
import type { Elsewhere, FullCause } from "../../protocol/Session.ts"
import type { Clock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import type { TabStore } from "./TabStore.ts"
import { type Admission, answerMsMax, type Endpoint, type Transport } from "./Transport.ts"

/** Nodes that have left stay in the list for a while, since they may be restarting. */
const advertisedMax = 32

const isUrls = (value: unknown): value is ReadonlyArray<string> =>
  Array.isArray(value) && value.every((one) => typeof one === "string")

/** Players read these. */
const fullMessages: Readonly<Record<FullCause, string>> = {
  clients: "The server is full. Try again later.",
  address: "Too many players are connected from your network. Close other tabs of this game, or try again later.",
  memory: "The server is short of memory, and cannot take more players. Try again later."
}

export const fullError = (cause: FullCause): ClientError => new ClientError("busy", fullMessages[cause])

const isFull = (admission: Admission): boolean =>
  admission === "full" || admission === "address" || admission === "memory"

const errorOf = (endpoints: ReadonlyArray<Endpoint>, admissions: ReadonlyArray<Admission>): ClientError => {
  const at = admissions.findIndex((admission) => admission !== null)
  const address = endpoints[at]?.address
  const admission = admissions[at]
  switch (admission) {
    case "key":
      return new ClientError(
        "key",
        `The key for ${address} is wrong or missing. Use the full URL that the node printed.`
      )
    case "origin":
      return new ClientError(
        "origin",
        `${address} does not accept ${globalThis.location?.origin ?? "this client's origin"}. Start the node with `
          + "--origin (or GAME_ORIGIN) if that is its public address, or with --allow-origin for a page on another site."
      )
    case "full":
      return fullError("clients")
    case "address":
    case "memory":
      return fullError(admission)
    default: {
      const addresses = [...new Set(endpoints.map((one) => one.address))].join(", ")
      return new ClientError(
        "unreachable",
        addresses === "" ? "No node is running." : `No node answers at ${addresses}.`
      )
    }
  }
}

/** The longest wait for a node's answer while reconnecting. */
const patienceMsMax = 12_000

export class Nodes {
  /** How long the last node that was found took to answer. A connection to it is given longer timeouts to match. */
  answerMs = 0
  /** Set if the last search has failed, and this node was full. It still admits a player who has a seat. */
  full: Endpoint | null = null
  /** Stored, so that a reload finds the cluster even if the first node has died since. */
  private advertised: ReadonlyArray<string>
  private misses = 0
  /** The addresses of nodes that were full or had other rules, in the order in which to try them again. */
  private behind: ReadonlyArray<string> = []

  constructor(
    private readonly transport: Transport,
    private readonly store: TabStore,
    private readonly name: string,
    private readonly clock: Clock
  ) {
    this.advertised = store.readJson(name, isUrls) ?? []
  }

  learn(others: ReadonlyArray<Elsewhere>): void {
    this.advertised = [...new Set([...others.map(({ page }) => page), ...this.advertised])].slice(0, advertisedMax)
    this.store.write(this.name, JSON.stringify(this.advertised))
  }

  /** Prefers every other node to this one from now on. */
  demote({ address }: Endpoint): void {
    this.behind = [...this.behind.filter((one) => one !== address), address]
  }

  /** The most preferred node, whether or not it answers. */
  async first(): Promise<Endpoint | ClientError> {
    return (await this.transport.endpoints([]))[0] ?? errorOf([], [])
  }

  /** The only known node, or null if there is a choice. */
  async sole(): Promise<Endpoint | null> {
    const [first = null, ...others] = await this.transport.endpoints(this.advertised)
    return others.length === 0 ? first : null
  }

  /**
   * Probes all known nodes at once, and returns the most preferred one that admits this client. A slow node is passed over
   * for one that has answered. Without `timeoutMs`, the wait grows with each failure, in case the link has become slow.
   */
  async find(
    timeoutMs = Math.min(patienceMsMax, answerMsMax * 1.5 ** this.misses) + 2 * this.answerMs
  ): Promise<Endpoint | ClientError> {
    const { clock } = this
    const rank = ({ address }: Endpoint): number => this.behind.indexOf(address)
    const endpoints = [...await this.transport.endpoints(this.advertised)].sort((a, b) => rank(a) - rank(b))
    const beganAtMs = clock.nowMs()
    const answers: Array<readonly [admission: Admission, ms: number] | undefined> = endpoints.map(() => undefined)
    const at = await new Promise<number>((resolve) => {
      let isLate = false
      const decide = (): void => {
        const best = answers.findIndex((answer) => answer?.[0] === "open" || (answer === undefined && !isLate))
        if (answers[best] === undefined && answers.includes(undefined)) return
        cancel()
        resolve(best)
      }
      const cancel = clock.after(answerMsMax, () => {
        isLate = true
        decide()
      })
      for (const [index, endpoint] of endpoints.entries()) {
        void endpoint.probe(timeoutMs).then((admission) => {
          answers[index] = [admission, clock.nowMs() - beganAtMs]
          decide()
        })
      }
      decide()
    })
    this.misses = at < 0 ? this.misses + 1 : 0
    this.full = at < 0 ? endpoints[answers.findIndex((answer) => isFull(answer![0]))] ?? null : null
    if (at < 0) return errorOf(endpoints, answers.map((answer) => answer![0]))
    this.answerMs = answers[at]![1]
    return endpoints[at]!
  }
}
