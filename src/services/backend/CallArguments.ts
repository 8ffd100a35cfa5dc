/** Converts between the arguments of a call and its request, the one object that is validated and sent over HTTP. */
import type { RoomsService } from "../clients/Rooms.ts"

export type CallName = keyof RoomsService
export type Request = Readonly<Record<string, unknown>>

/** The fields that are arguments of their own. All others are in the last argument. */
const leading: { readonly [Name in CallName]: ReadonlyArray<string> } = {
  create: [],
  list: [],
  read: ["id"],
  send: ["id", "command"],
  remove: ["id", "player"],
  end: ["id"],
  delete: ["id"],
  resume: ["id"],
  export: ["id"],
  import: ["file"],
  erase: ["account"],
  recordings: [],
  recording: ["id"]
}

/** Over HTTP, the text that such a call returns is the field `file`. */
export const returnsFile = (name: CallName): boolean => name === "export" || name === "recording"

export const requestOf = (name: CallName, args: ReadonlyArray<unknown>): Request => {
  const options = args[leading[name].length] ?? {}
  return {
    // A misplaced argument must fail the validation: `erase(id, true)` is not a dry run.
    ...(typeof options === "object" ? options : { argument: options }),
    ...Object.fromEntries(leading[name].map((field, at) => [field, args[at]]))
  }
}

export const argumentsOf = (name: CallName, request: Request): ReadonlyArray<unknown> => [
  ...leading[name].map((field) => request[field]),
  Object.fromEntries(Object.entries(request).filter(([field]) => !leading[name].includes(field)))
]

/** A client or service whose methods all go through one function. */
export const methodsOver = <Methods extends Record<CallName, unknown>>(
  call: (name: CallName, args: ReadonlyArray<unknown>) => unknown
): Methods =>
  Object.fromEntries(
    Object.keys(leading).map((name) => [name, (...args: ReadonlyArray<unknown>) => call(name as CallName, args)])
  ) as Methods

/** Calls a method of a client or service by its name. */
export const invoke = <Result>(
  methods: Record<CallName, (...args: never) => Result>,
  name: CallName,
  args: ReadonlyArray<unknown>
): Result => Reflect.apply(methods[name], methods, args)
