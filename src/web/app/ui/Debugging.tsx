/** Toggles the lazily loaded debug panel with D, or with Shift+D while D moves the player. */
import { useAtom, useAtomValue } from "@effect-atom/atom-react"
import { type JSX, lazy, Suspense, useEffect } from "react"
import * as state from "../state.ts"
import { words } from "../words/words.ts"

const DebugPanel = lazy(() =>
  import("../debug/DebugPanel.tsx").then(
    (loaded) => ({ default: loaded.DebugPanel }),
    () => ({
      default: () => <p className="banner replay-refusal">{words.page.noDebugPanel}</p>
    })
  )
)

export const Debugging = (): JSX.Element => {
  const [isOpen, setOpen] = useAtom(state.isDebugging)
  const hands = useAtomValue(state.hands)
  const steers = useAtomValue(state.presence).stance === "playing" && hands === "directions"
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
