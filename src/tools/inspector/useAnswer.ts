import { useEffect, useState } from "react"
import { type CallFailure, post } from "./Calls.ts"

export interface Answered<Answer> {
  /** The latest answer. It stays during the next call, and after an error. */
  readonly answer: Answer | undefined
  readonly error: CallFailure | undefined
  readonly refresh: () => void
}

const delayMsMax = 5000

/**
 * Makes a call whenever its request changes. With `everyMs`, repeats it while the page is visible. An answer is shown
 * only as long as `subject` stays the same, which by default is the whole request.
 */
export const useAnswer = <Answer>(
  path: string,
  request: object,
  everyMs: number | null = null,
  subject: string = JSON.stringify(request)
): Answered<Answer> => {
  const [latest, setLatest] = useState<{ subject?: string; answer?: Answer; error?: CallFailure }>({})
  const [round, setRound] = useState(0)
  const body = JSON.stringify(request)
  useEffect(() => {
    const stop = new AbortController()
    let timer: number | undefined
    const ask = async (isRepeat: boolean): Promise<void> => {
      const beganMs = performance.now()
      try {
        if (!isRepeat || !document.hidden) {
          const answer = await post<Answer>(path, body, stop.signal)
          if (stop.signal.aborted) return
          setLatest({ subject, answer })
        }
      } catch (failure) {
        if (stop.signal.aborted) return
        setLatest((old) => ({ ...old.subject === subject && old, subject, error: failure as CallFailure }))
      }
      // A large state is fetched less often, so that it keeps neither the node nor this page busy.
      const restMs = Math.min(4 * (performance.now() - beganMs), delayMsMax)
      if (everyMs !== null) timer = window.setTimeout(ask, Math.max(everyMs, restMs), true)
    }
    void ask(false)
    return () => {
      stop.abort()
      clearTimeout(timer)
    }
  }, [path, body, everyMs, subject, round])
  const { answer, error } = latest.subject === subject ? latest : {}
  return { answer, error, refresh: () => setRound((count) => count + 1) }
}
