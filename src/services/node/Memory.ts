/** How close a node's process is to the end of its memory. */
import { Context } from "effect"

/** While memory is `short`, a node admits only players who have a seat, and opens no rooms. Once it is `spent`, it admits nobody. */
export type MemoryLevel = "enough" | "short" | "spent"

export class Memory extends Context.Reference<Memory>()("hostless/Memory", {
  defaultValue: (): { readonly level: () => MemoryLevel } => ({ level: () => "enough" })
}) {}
