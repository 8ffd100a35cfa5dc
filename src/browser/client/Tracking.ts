/** Keeps a page's `track` from breaking its connection. */
import type { Points } from "../../core/client/smoothing/Smoothing.ts"

/** Before the first match there is no view, and so there are no points. A mistake recurs with every view, so it is logged only once. */
export const guarded = <View>(track: (view: View) => Points): (view: View | null) => Points => {
  let hasFailed = false
  return (view) => {
    try {
      return view === null ? {} : track(view)
    } catch (error) {
      if (!hasFailed) console.error("hostless: track failed.", error)
      hasFailed = true
      return {}
    }
  }
}
