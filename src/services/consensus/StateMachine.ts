/**
 * The state that every node computes from the commands in a Raft log (Schneider, "Implementing Fault-Tolerant Services
 * Using the State Machine Approach", 1990).
 */
import { Context, Layer } from "effect"

/**
 * A deterministic state machine. Its state must depend only on the commands and their order, not on clocks, randomness
 * or I/O. The methods are called one at a time from a single fiber. They must be fast and must not throw: answer an
 * invalid command with an error result.
 */
export interface BasicStateMachine {
  /** Executes a command and returns its result. Each command is applied exactly once, in log order. */
  readonly apply: (command: Uint8Array) => Uint8Array
  /** Serialises the state, in at most the protocol's `snapshotBytesMax` bytes. Do not modify the bytes afterwards. */
  readonly snapshot: () => Uint8Array
  /** Replaces the state with a snapshot from another node or an earlier run. */
  readonly restore: (snapshot: Uint8Array) => void
}

export interface StateMachineService extends BasicStateMachine {
  /** Whether the log should be compacted now, however short it is, leaving no bytes of it on the disk. */
  readonly wantsSnapshot: () => boolean
  /** Whether the next snapshot must leave no bytes of the log on the disk, even if it was not asked for. */
  readonly hasDeleted: () => boolean
}

export class StateMachine extends Context.Tag("hostless/StateMachine")<StateMachine, StateMachineService>() {
  /**
   * Creates a new state machine each time the layer is built.
   * @example
   * ```ts
   * const Register = StateMachine.layer(() => {
   *   let value: Uint8Array = new Uint8Array()
   *   return {
   *     apply: (command) => (value = command),
   *     snapshot: () => value,
   *     restore: (snapshot) => void (value = snapshot)
   *   }
   * })
   * ```
   */
  static readonly layer = (make: () => BasicStateMachine): Layer.Layer<StateMachine> =>
    Layer.sync(StateMachine, () => StateMachine.make(make()))

  /** Completes a state machine that never asks for a snapshot. */
  static make(basic: BasicStateMachine): StateMachineService {
    return {
      apply: (command) => basic.apply(command),
      snapshot: () => basic.snapshot(),
      restore: (snapshot) => basic.restore(snapshot),
      wantsSnapshot: () => false,
      hasDeleted: () => false
    }
  }
}
