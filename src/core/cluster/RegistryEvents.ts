/** Describes the difference between two registries for an operator's log: one event per runner, not per shard or room. */
import type { Member, Registry } from "../../protocol/Registry.ts"
import { locksOf, memberOf } from "./Registry.ts"

/** A log line: a fixed text and its annotations. */
export interface LogEvent {
  readonly level: "info" | "warning"
  readonly text: string
  readonly notes: Readonly<Record<string, string | number>>
}

const owns = (registry: Registry, { group, number }: Member): boolean =>
  locksOf(registry, group).some((lock) => lock?.owner === number)

/** A runner cannot have a standby if there is no other, apart from its own restarted process. */
const isAlone = ({ members }: Registry, { address, host, port }: Member): boolean =>
  members.every((one) => one.address === address && one.host === host && one.port === port)

/** What became of the shards of a runner that has left. */
const inherited = (before: Registry, after: Registry, gone: Member): ReadonlyArray<LogEvent> => {
  const locks = locksOf(after, gone.group).filter((_, shard) =>
    locksOf(before, gone.group)[shard]?.owner === gone.number
  )
  const taken = locks.flatMap((lock) => lock === null || lock.cause === "start" ? [] : [lock])
  const events: Array<LogEvent> = []
  if (taken[0] !== undefined) {
    const { cause } = taken[0]
    const to = [...new Set(taken.map(({ owner }) => memberOf(after, owner)!.name))].sort().join(",")
    const notes = { from: gone.name, to, shards: taken.length, cause, epoch: after.version }
    events.push({ level: cause === "handover" ? "info" : "warning", text: "shards taken over", notes })
  }
  if (taken.length < locks.length && !isAlone(before, gone)) {
    const notes = { from: gone.name, shards: locks.length - taken.length, epoch: after.version }
    // A runner that drains saves its rooms first, and logs it if it cannot. The last runner of a deploy has nobody to take over.
    const level = gone.isDraining ? "info" : "warning"
    events.push({ level, text: "shards had no standby; their rooms resume from the journal", notes })
  }
  return events
}

/** `after` may be several versions ahead of `before`. */
export const between = (before: Registry, after: Registry): ReadonlyArray<LogEvent> => {
  const about = (text: string, { name }: Member): LogEvent => ({
    level: "info",
    text,
    notes: { runner: name, runners: after.members.length }
  })
  const left = before.members.filter(({ number }) => memberOf(after, number) === undefined)
  return [
    ...left.flatMap((gone) => [about("runner left", gone), ...inherited(before, after, gone)]),
    ...after.members.flatMap((member) => {
      const was = memberOf(before, member.number)
      const wasDraining = was?.isDraining ?? false
      const isEmptied = member.isDraining && !owns(after, member) && (!wasDraining || owns(before, member))
      return [
        ...was === undefined ? [about("runner joined", member)] : [],
        ...member.isDraining && !wasDraining ? [about("runner draining", member)] : [],
        ...isEmptied ? [about("runner drained", member)] : []
      ]
    })
  ]
}
