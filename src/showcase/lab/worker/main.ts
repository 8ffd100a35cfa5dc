/**
 * Executes a run in a worker. It replies after each time slice, so that the page can show progress or send a new
 * command.
 */
import type { Answer, Command } from "../Messages.ts"
import { Run } from "../run/Run.ts"

const sliceMs = 250

let present: { readonly id: number; readonly run: Run; untilMs: number; toMs: number } | null = null
const answer: (answer: Answer) => void = postMessage.bind(globalThis)
/** Yields to the event loop without the 4 ms minimum delay of a timer. */
const { port1, port2 } = new MessageChannel()

port1.onmessage = () => {
  if (present === null || present.untilMs >= present.toMs) return
  present.untilMs = Math.min(present.toMs, present.untilMs + sliceMs)
  answer({ id: present.id, update: present.run.advance(present.untilMs) })
  port2.postMessage(null)
}

addEventListener("message", ({ data: command }: MessageEvent<Command>) => {
  switch (command._tag) {
    case "begin":
      present?.run.close()
      present = {
        id: command.id,
        run: new Run(command.scenario, command.election, command.knownMs),
        untilMs: 0,
        toMs: 0
      }
      return
    case "advance":
      if (present!.untilMs >= present!.toMs) port2.postMessage(null)
      present!.toMs = command.toMs
      return
    case "act":
      return present!.run.act(command.action)
    case "replay":
      return answer({ replay: present!.run.recorder.replay() })
  }
})
