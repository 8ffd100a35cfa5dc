/** Opens the debug panel, which is loaded only then: by D, or by Shift+D where D steers. */
import { useAtom, useAtomValue } from "@effect-atom/atom-react"
import { type JSX, lazy, Suspense, useEffect } from "react"
import * as state from "../state.ts"

const DebugPanel = lazy(() =>
  import("../debug/DebugPanel.tsx").then(
    (loaded) => ({ default: loaded.DebugPanel }),
    () => ({
      default: () => (
        <p className="banner replay-refusal" lang="en">The debug panel could not be loaded: load the page again.</p>
      )
    })
  )
)

export const Debugging = (): JSX.Element => {
  const [isOpen, setOpen] = useAtom(state.isDebugging)
  const steers = useAtomValue(state.presence).stance === "playing"
  useEffect(() => {
    const pressed = ({ altKey, code, ctrlKey, metaKey, repeat, shiftKey, target }: KeyboardEvent) => {
      const isOther = altKey || ctrlKey || metaKey || repeat ||
        (target as Element).matches("input:not([type=range]), select, textarea")
      if (code === "KeyD" && (shiftKey || !steers) && !isOther) setOpen((was) => !was)
    }
    addEventListener("keydown", pressed)
    return () => removeEventListener("keydown", pressed)
  }, [setOpen, steers])
  return <Suspense>{isOpen && <DebugPanel close={() => setOpen(false)} />}</Suspense>
}
