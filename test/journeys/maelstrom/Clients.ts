/** lin-kv clients that record their history. */
import { Recorder } from "../../layers/consensus/linearizability/History.ts"
import { chanceOf } from "../../setup/chance.ts"
import { sleep } from "../process/nodes.ts"
import type { Input, Output } from "./LinKv.ts"
import type { Body, Workbench } from "./Workbench.ts"

const random = chanceOf("maelstrom Clients")

export type History = Recorder<Input, Output>

/** The same timeout as Maelstrom's own clients, in milliseconds. */
const timeoutMs = 1_000
/**
 * The number of keys in use at once, and the operations after which they are retired. Long histories are slow to check.
 */
const keysAtATime = 3
const operationsPerKeys = 60
/** Few enough that a compare-and-set sometimes succeeds. */
const values = 3
/** The maximum pause between a client's requests, in milliseconds. */
const thinkMsMax = 12

const chance = (below: number): number => Math.floor(random() * below)

/** Different clients spell the same value differently. */
const spellings = [
  (n: number): unknown => ({ n, of: ["v", null] }),
  (n: number): unknown => ({ of: ["v", null], n })
]
const spell = (n: number): unknown => spellings[chance(spellings.length)]!(n)
const textOf = (value: unknown): string => JSON.stringify(spellings[0]!((value as { readonly n: number }).n))

/** Whether the error means that the operation definitely had no effect. */
const isDefinite = (code: unknown): boolean => [1, 10, 11, 12, 14].includes(code as number)

export class Clients {
  readonly history: History = new Recorder(() => Math.round(performance.now()))
  /** Reply counts by type and error code. */
  readonly seen = new Map<string, number>()
  private operations = 0

  constructor(private readonly workbench: Workbench) {}

  /** Runs the given number of clients, each attached to one node, until they are stopped. */
  async run(count: number, stopped: AbortSignal): Promise<void> {
    const { names } = this.workbench
    await Promise.all(Array.from({ length: count }, async (_, i) => {
      while (!stopped.aborted) {
        await this.one(`c${i + 1}`, names[i % names.length]!)
        await sleep(chance(thinkMsMax))
      }
    }))
  }

  private async one(client: string, node: string): Promise<void> {
    const key = [Math.floor(this.operations++ / operationsPerKeys), chance(keysAtATime)]
    const body = this.any(key)
    const call = this.history.invoke(client, inputOf(body))
    const answer = await this.workbench.ask(client, node, body, timeoutMs)
    const told = answer === null ? "no answer" : answer.type === "error" ? `error ${answer["code"]}` : answer.type
    this.seen.set(told, (this.seen.get(told) ?? 0) + 1)
    const output = answer === null ? null : outputOf(answer)
    if (output !== null) this.history.ok(call, output)
    else if (body.type === "read" || isDefinite(answer?.["code"])) this.history.fail(call)
    else this.history.unknown(call)
  }

  private any(key: unknown): Body {
    switch (chance(3)) {
      case 0:
        return { type: "read", key }
      case 1:
        return { type: "write", key, value: spell(chance(values)) }
      default:
        return { type: "cas", key, from: spell(chance(values)), to: spell(chance(values)) }
    }
  }
}

const inputOf = (body: Body): Input => {
  const key = JSON.stringify(body["key"])
  switch (body.type) {
    case "read":
      return { type: "read", key }
    case "write":
      return { type: "write", key, value: textOf(body["value"]) }
    default:
      return { type: "cas", key, from: textOf(body["from"]), to: textOf(body["to"]) }
  }
}

/** Null if the reply says nothing about the store. */
const outputOf = (answer: Body): Output | null => {
  switch (answer.type) {
    case "read_ok":
      return { _tag: "value", value: textOf(answer["value"]) }
    case "write_ok":
    case "cas_ok":
      return { _tag: "done" }
    default:
      return answer["code"] === 20 ? { _tag: "absent" } : answer["code"] === 22 ? { _tag: "differs" } : null
  }
}
