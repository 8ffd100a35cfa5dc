/** Parses recorded histories, which have one line per call or end in chronological order. */
import { type Call, type Operation, Recorder } from "./History.ts"
import type * as KeyValue from "./KeyValue.ts"
import type * as Register from "./Register.ts"

/** One parsed line. */
interface Line<Input, Output> {
  readonly process: string
  readonly type: "invoke" | "ok" | "fail" | "info"
  readonly input: () => Input
  readonly output: () => Output
}

/** A process has one operation at a time. */
const read = <Input, Output>(
  log: string,
  parse: (line: string) => Line<Input, Output> | null
): ReadonlyArray<Operation<Input, Output>> => {
  const recorder = new Recorder<Input, Output>()
  const open = new Map<string, Call>()
  for (const [index, text] of log.split("\n").entries()) {
    if (text.trim() === "") continue
    const line = parse(text)
    const call = line === null ? undefined : open.get(line.process)
    if (line === null || (call === undefined) !== (line.type === "invoke")) {
      throw new Error(`line ${index + 1} does not fit: ${text}`)
    }
    if (call === undefined) open.set(line.process, recorder.invoke(line.process, line.input()))
    else {
      open.delete(line.process)
      if (line.type === "ok") recorder.ok(call, line.output())
      else if (line.type === "fail") recorder.fail(call)
      else recorder.unknown(call)
    }
  }
  return recorder.operations()
}

/**
 * Parses a Jepsen register log. `:info` is an unknown outcome. Only compare-and-sets end with `:fail`. "absent" treats
 * those as Jepsen does, as never having happened; "unmatched" treats them as this client meant, as having found a
 * different value.
 */
export const readJepsenLog = (
  log: string,
  failed: "absent" | "unmatched"
): ReadonlyArray<Operation<Register.Input, Register.Output>> =>
  read(log, (line) => {
    const match = /^INFO +jepsen\.util - (\d+)\t:(invoke|ok|fail|info)\t:(read|write|cas)\t(.*)$/.exec(line)
    if (match === null) return null
    const [, process = "", type, operation, value = ""] = match
    const numbers = (value.match(/\d+/g) ?? []).map(Number)
    return {
      process,
      type: type === "fail" && failed === "unmatched" ? "ok" : type as "invoke" | "ok" | "fail" | "info",
      input: () =>
        operation === "read"
          ? { _tag: "read" }
          : operation === "write"
          ? { _tag: "write", value: numbers[0]! }
          : { _tag: "cas", from: numbers[0]!, to: numbers[1]! },
      output: () => operation === "read" ? numbers[0] ?? null : operation === "write" ? null : type === "ok"
    }
  })

/** Parses a Jepsen-style key-value log. */
export const readKeyValueLog = (log: string): ReadonlyArray<Operation<KeyValue.Input, KeyValue.Output>> =>
  read(log, (line) => {
    const match =
      /^\{:process (\d+), :type :(invoke|ok|info), :f :(get|put|append), :key "(.*)", :value (nil|"(.*)")\}$/.exec(line)
    if (match === null) return null
    const [, process = "", type, operation, key = "", , value = ""] = match
    return {
      process,
      type: type as "invoke" | "ok" | "info",
      input: () => operation === "get" ? { _tag: "get", key } : { _tag: operation as "put" | "append", key, value },
      output: () => operation === "get" ? value : null
    }
  })
