/**
 * Lets a rule change an immutable state in place. The rule gets a twin: a copy made of ordinary objects, which is kept from one
 * rule to the next. A twin is only a cache. No result depends on whether there is one, or on the state that it last stood for.
 */
import { ruleReturns } from "../../core/room/RuleReturns.ts"
import { holds, mirrored, twinOf, valueOf } from "./Mirror.ts"
import { type Copied, Pass } from "./Pass.ts"
import { ruleWatch } from "./RuleWatch.ts"

/** A value that may be changed in place. */
export type Draft<A> = A extends Uint8Array | string | number | boolean | null | undefined ? A
  : unknown extends A ? A
  : { -readonly [Key in keyof A]: Draft<A[Key]> }

const settled = (
  name: string,
  twin: unknown,
  old: unknown
): { readonly root: unknown; readonly isTooDeep: boolean } => {
  const { watcher } = ruleWatch
  const copied: Array<Copied> | null = watcher && []
  const pass = new Pass(copied)
  const root = pass.settle(twin, old)
  if (copied !== null && copied.length > 0 && !pass.isTooDeep) watcher?.settled(name, twinOf(root), copied)
  return { root, isTooDeep: pass.isTooDeep }
}

export class Twin {
  /** Null while a rule runs. One that throws or is interrupted may have left anything behind, so its twin is not put back. */
  private root: unknown = null

  /** The state after `rule`, which may change its argument. Unchanged parts keep their identity, and `state` stays as it is. */
  change<A extends object>(state: A, rule: (twin: A) => void): A {
    const old = this.root
    this.root = null
    const before = mirrored(state, old)
    const twin = twinOf(before) as A
    if (twin === state) throw new TypeError("The state is not plain data.")
    ruleReturns.count++
    ruleReturns.isInTwin = (object) => holds(before, object)
    try {
      rule(twin)
    } catch (thrown) {
      ruleWatch.watcher?.threw(thrown)
      throw thrown
    } finally {
      ruleReturns.isInTwin = null
      ruleReturns.count++
    }
    const { isTooDeep, root } = settled("state", twin, before)
    if (!isTooDeep) this.root = root
    return valueOf(root) as A
  }
}

/**
 * All states of a room lead to one twin, so that a rule can also run on an older state at the cost of the difference. The twin is
 * freed with the last of them, when the room sleeps or ends. A registered symbol, because a game's bundle may contain its own
 * copy of this module.
 */
const key: unique symbol = Symbol.for("hostless/Twins")
const twins: WeakMap<object, Twin> = (globalThis as { [key]?: WeakMap<object, Twin> })[key] ??= new WeakMap()

/** Like `Twin.change`, with the twin of the state's room. */
export const changed = <A extends object>(state: A, rule: (twin: A) => void): A => {
  let twin = twins.get(state)
  if (twin === undefined) {
    twin = new Twin()
    twins.set(state, twin)
  }
  const next = twin.change(state, rule)
  if (next !== state) twins.set(next, twin)
  return next
}

/** Call it if a state may have been changed in place. */
export const forget = (state: unknown): void => void twins.delete(state as object)

/** A value that a rule has built, as a restart would load it. It shares no object with the rule. */
export const adopted = (name: "state" | "lobby", value: unknown): unknown =>
  valueOf(settled(name, value, undefined).root)

/** A copy that a rule may change. An object that was in two places becomes two objects. */
export const mutableCopy = <A>(value: A): A => twinOf(mirrored(value, undefined)) as A
