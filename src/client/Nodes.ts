/** Chooses the node to connect to, and explains why there is none. */
import type { Elsewhere } from "../protocol/Session.ts"
import { ClientError } from "./ClientError.ts"
import type { TabStore } from "./TabStore.ts"
import type { Admission, Endpoint, Transport } from "./Transport.ts"

/** Nodes that have left stay in the list for a while, since they may be restarting. */
const advertisedMax = 32

const isUrls = (value: unknown): value is ReadonlyArray<string> =>
  Array.isArray(value) && value.every((one) => typeof one === "string")

const errorOf = (endpoints: ReadonlyArray<Endpoint>, admissions: ReadonlyArray<Admission>): ClientError => {
  const at = admissions.findIndex((admission) => admission !== null)
  const address = endpoints[at]?.address
  switch (admissions[at]) {
    case "key":
      return new ClientError(
        "key",
        `The key for ${address} is wrong or missing. Use the full URL that the node printed.`
      )
    case "origin":
      return new ClientError(
        "origin",
        `${address} does not accept this page. Start the node with --allow-origin ${globalThis.location?.origin}`
      )
    case "full":
      return new ClientError("busy", `${address} has reached its limit of clients. Try again later.`)
    default: {
      const addresses = [...new Set(endpoints.map((one) => one.address))].join(", ")
      return new ClientError(
        "unreachable",
        addresses === "" ? "No node is running." : `No node answers at ${addresses}.`
      )
    }
  }
}

export class Nodes {
  /** Stored, so that a reload finds the cluster even if the first node has died since. */
  private advertised: ReadonlyArray<string>

  constructor(private readonly transport: Transport, private readonly store: TabStore, private readonly name: string) {
    this.advertised = store.readJson(name, isUrls) ?? []
  }

  learn(others: ReadonlyArray<Elsewhere>): void {
    this.advertised = [...new Set([...others.map(({ page }) => page), ...this.advertised])].slice(0, advertisedMax)
    this.store.write(this.name, JSON.stringify(this.advertised))
  }

  /** Probes all known nodes at once, and returns the most preferred one that admits this client. */
  async find(): Promise<Endpoint | ClientError> {
    const endpoints = await this.transport.endpoints(this.advertised)
    const probes = endpoints.map((endpoint) => endpoint.probe())
    for (const [at, probe] of probes.entries()) if (await probe === "open") return endpoints[at]!
    return errorOf(endpoints, await Promise.all(probes))
  }
}
