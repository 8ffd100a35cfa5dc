/** A run in a worker. It answers after each slice of time, so that its page can show progress, or want something else. */
import type { Answer, Wish } from "../News.ts"
import { Run } from "../run/Run.ts"

const sliceMs = 250

let present: { readonly id: number; readonly run: Run; untilMs: number; toMs: number } | null = null
const answer: (answer: Answer) => void = postMessage.bind(globalThis)
/** A timer would wait 4 ms each time. */
const { port1, port2 } = new MessageChannel()

port1.onmessage = () => {
  if (present === null || present.untilMs >= present.toMs) return
  present.untilMs = Math.min(present.toMs, present.untilMs + sliceMs)
  answer({ id: present.id, news: present.run.advance(present.untilMs) })
  port2.postMessage(null)
}

addEventListener("message", ({ data: wish }: MessageEvent<Wish>) => {
  switch (wish._tag) {
    case "begin":
      present?.run.close()
      return present = { id: wish.id, run: new Run(wish.scenario, wish.election, wish.knownMs), untilMs: 0, toMs: 0 }
    case "advance":
      if (present!.untilMs >= present!.toMs) port2.postMessage(null)
      return present!.toMs = wish.toMs
    case "act":
      return present!.run.act(wish.action)
    case "replay":
      return answer({ replay: present!.run.recorder.replay() })
  }
})
