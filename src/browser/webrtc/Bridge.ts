/** Runs drivers on one side of a `MessagePort` for a node on the other side. */
import type { MeetingCommand, MeetingDriver, MeetingEvent, RtcCommand, RtcDriver, RtcEvent, RtcRole } from "./Driver.ts"

export interface Drivers {
  readonly rtc: RtcDriver
  readonly meeting: MeetingDriver
}

type Command = RtcCommand | MeetingCommand
type Event = RtcEvent | MeetingEvent

/** `id` names one use of a driver. */
type Request =
  | { readonly id: number; readonly driver: keyof Drivers; readonly argument: string }
  | { readonly id: number; readonly command: Command }

/** The node's side. Bytes are copied with their whole buffer, so do not send a small view of a large one. */
export const remote = (port: MessagePort): Drivers => {
  const listeners = new Map<number, (event: never) => void>()
  let lastId = 0
  port.addEventListener("message", ({ data }: MessageEvent<{ id: number; event: never }>) => {
    listeners.get(data.id)?.(data.event)
  })
  port.start()
  const post = (request: Request): void => port.postMessage(request)
  const use = (driver: keyof Drivers) => (argument: string, emit: (event: never) => void) => {
    const id = ++lastId
    listeners.set(id, emit)
    post({ id, driver, argument })
    return (command: Command): void => {
      if (command._tag === "close") listeners.delete(id)
      post({ id, command })
    }
  }
  return { rtc: use("rtc"), meeting: use("meeting") }
}

/** The drivers' side. Returns a function that closes everything that the node has left open. */
export const serve = (port: MessagePort, { meeting, rtc }: Drivers): () => void => {
  const controls = new Map<number, (command: never) => void>()
  const control = (id: number, command: Command): void => {
    controls.get(id)?.(command as never)
    if (command._tag === "close") controls.delete(id)
  }
  const handle = ({ data }: MessageEvent<Request>): void => {
    const { id } = data
    if ("command" in data) return control(id, data.command)
    const emit = (event: Event): void => port.postMessage({ id, event })
    controls.set(id, data.driver === "rtc" ? rtc(data.argument as RtcRole, emit) : meeting(data.argument, emit))
  }
  port.addEventListener("message", handle)
  port.start()
  return () => {
    port.removeEventListener("message", handle)
    for (const id of controls.keys()) control(id, { _tag: "close" })
  }
}
