/**
 * Checks after the faults end: the cluster makes progress, all nodes converge, and a returning node causes no
 * disruption (dissertation, 6.4.1, 9.6 and 4.2.3).
 */
import { isJoint, members } from "../../../../src/core/raft/Configuration.ts"
import type { Raft } from "../../../../src/core/raft/Raft.ts"
import type { Machine } from "./Machine.ts"
import { options, type Schedule } from "./Schedule.ts"
import { Violation } from "./Violation.ts"

/** In rounds. A round ticks every node and completes all resulting messages and writes. */
const settledWithin = 30 * options.electionTicks
const awayFor = 3 * options.electionTicks
/** The message limit for one round. */
const messagesMax = 20_000
/** Logs are compacted at this length. */
const logMax = 20

const round = (schedule: Schedule): void => {
  for (const machine of schedule.machines.values()) {
    machine.raft?.tick()
    machine.settle()
  }
  deliverAll(schedule)
}

const deliverAll = (schedule: Schedule): void => {
  for (let messages = 0;; messages++) {
    if (messages === messagesMax) throw new Violation("loops end", "there is always something more to send")
    if (schedule.network.size > 0) schedule.deliver(true)
    else if (!syncAll(schedule)) return
  }
}

/** Whether there was something to write. */
const syncAll = (schedule: Schedule): boolean => {
  let wrote = false
  for (const machine of schedule.machines.values()) {
    const { raft } = machine
    if (machine.isWriting) {
      wrote = true
      machine.syncAll()
    }
    if (raft !== null && machine.appliedIndex - raft.firstIndex > logMax) machine.compact()
  }
  return wrote
}

/** The leader, once every member follows it and has applied its whole log. */
const settled = (schedule: Schedule): Machine | null => {
  let leader: Machine | null = null
  for (const machine of schedule.machines.values()) {
    const { raft } = machine
    if (raft?.role === "leader" && (leader === null || raft.term > leader.raft!.term)) leader = machine
  }
  const raft = leader?.raft
  if (leader === null || raft == null || raft.commit < raft.lastIndex || isJoint(raft.configuration)) return null
  for (const id of members(raft.configuration)) {
    const machine = schedule.machines.get(id)!
    if (machine.appliedIndex !== raft.commit || machine.raft!.leader !== leader.id) return null
  }
  return leader
}

const settle = (schedule: Schedule): Machine => {
  for (let rounds = 0; rounds < settledWithin; rounds++) {
    round(schedule)
    const leader = settled(schedule)
    if (leader !== null) return leader
    for (const machine of schedule.machines.values()) {
      const { raft } = machine
      if (raft?.role !== "leader" || !isJoint(raft.configuration)) continue
      raft.change({ _tag: "leave-joint" })
      machine.settle()
    }
  }
  throw new Violation("without faults the cluster goes on", describe(schedule))
}

const describe = (schedule: Schedule): string =>
  [...schedule.machines.values()].map(({ appliedIndex, raft }) =>
    raft === null ?
      "down" :
      `${raft.self} ${raft.role} term ${raft.term}, ${appliedIndex} ${raft.commit} ${raft.lastIndex}`
      + ` ${JSON.stringify(raft.configuration)}`
  ).join("; ")

/** A returning node, or one that does not know it was removed, must not end a healthy term. */
const returns = (schedule: Schedule, leader: Raft): void => {
  const { term } = leader
  const { voters } = leader.configuration
  const away = schedule.any().id
  if (away === leader.self || (voters.includes(away) && voters.length < 3)) return
  const check = (when: string): void => {
    if (leader.role === "leader" && leader.term === term) return
    throw new Violation("who comes back disturbs nobody", `${leader.self} led in term ${term} ${when} ${away} was away`)
  }
  schedule.network.isolate(away, schedule.ids)
  for (let rounds = 0; rounds < awayFor; rounds++) round(schedule)
  check("while")
  schedule.network.heal()
  for (let rounds = 0; rounds < awayFor; rounds++) round(schedule)
  check("before")
}

/** An isolated leader steps down, and another is elected if the rest form a majority. */
const succeeds = (schedule: Schedule, leader: Raft): void => {
  const { term } = leader
  const { voters } = leader.configuration
  if (voters.length < 3) return
  schedule.network.isolate(leader.self, schedule.ids)
  for (let rounds = 0; rounds < 2 * options.electionTicks; rounds++) round(schedule)
  if (leader.role === "leader" && leader.term === term) {
    throw new Violation("who reaches nobody does not lead", `${leader.self} in term ${term}`)
  }
  const successor = (): boolean =>
    voters.some((id) => {
      const { raft } = schedule.machines.get(id)!
      return raft!.role === "leader" && raft!.commit === raft!.lastIndex
    })
  for (let rounds = 0; rounds < settledWithin && !successor(); rounds++) round(schedule)
  if (!successor()) throw new Violation("without faults the cluster goes on", describe(schedule))
}

/** Ends all faults and checks that the cluster recovers. */
export const calm = (schedule: Schedule): void => {
  schedule.network.heal()
  for (const machine of schedule.machines.values()) machine.start()
  settle(schedule)
  // Let any pending transfer complete or time out.
  for (let rounds = 0; rounds <= options.electionTicks; rounds++) round(schedule)
  const leader = settle(schedule)
  if (!leader.raft!.configuration.voters.includes(leader.id)) {
    throw new Violation("who was taken out does not lead", describe(schedule))
  }
  const before = schedule.oracle.committed
  const { reads } = schedule.counts
  schedule.read(schedule.machines.get(leader.raft!.configuration.voters[0]!)!)
  schedule.propose(leader)
  for (let rounds = 0; rounds < 2 * options.heartbeatTicks; rounds++) round(schedule)
  if (schedule.oracle.committed === before || settled(schedule) !== leader) {
    throw new Violation("without faults what is proposed is applied", describe(schedule))
  }
  if (schedule.counts.reads === reads) throw new Violation("without faults reads are answered", describe(schedule))
  returns(schedule, leader.raft!)
  succeeds(schedule, leader.raft!)
}
