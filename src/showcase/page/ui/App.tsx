/** The page layout: header, field and side panels. */
import { useAtom, useAtomValue } from "@effect-atom/atom-react"
import { type JSX, lazy, Suspense, useEffect } from "react"
import { DemoPanel } from "../demo/DemoPanel.tsx"
import { isInSite } from "../net/Place.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { EveningPanel } from "./EveningPanel.tsx"
import { Field } from "./Field.tsx"
import { Header } from "./Header.tsx"
import { HostLine } from "./HostLine.tsx"
import { Lobby } from "./Lobby.tsx"
import { NodesPanel } from "./NodesPanel.tsx"
import { ReplayBar } from "./ReplayBar.tsx"
import { ReplayRefusal } from "./ReplayList.tsx"
import { Scoreboard } from "./Scoreboard.tsx"

const DebugPanel = lazy(() =>
  import("../debug/DebugPanel.tsx").then(
    (loaded) => ({ default: loaded.DebugPanel }),
    () => ({
      default: () => <p className="banner replay-refusal">{words.page.noDebugPanel}</p>
    })
  )
)

/** Toggles the lazily loaded debug panel with D, or with Shift+D while D moves the player. */
const Debugging = (): JSX.Element => {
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

/** A field that is wider than this is limited by the width of a window, so the panels go below it. */
const wideAspect = 1.8

export const App = (): JSX.Element => {
  const { stance } = useAtomValue(state.presence)
  const spoken = useAtomValue(state.spoken)
  const halt = useAtomValue(state.halt)
  const link = useAtomValue(state.link)
  const showing = useAtomValue(state.showing)
  const demoUrl = useAtomValue(state.demoUrl)
  const isWide = useAtomValue(state.aspect) > wideAspect
  const isCovered = stance === "lobby" || stance === "elsewhere" || halt !== null
  const isLive = link._tag === "open" && halt === null
  return (
    <>
      <div className={isLive ? "page" : "page page-still"} data-in-site={isInSite} inert={isCovered}>
        <Header />
        <main className={showing !== null ? "table table-replay" : isInSite && isWide ? "table table-wide" : "table"}>
          <Field />
          <aside className="side" inert={!isLive}>
            {demoUrl !== null && <DemoPanel url={demoUrl} />}
            <Scoreboard />
            {showing === null && <EveningPanel />}
            {showing === null && demoUrl === null && <NodesPanel />}
          </aside>
          {showing === null ? <HostLine /> : <ReplayBar showing={showing} />}
        </main>
      </div>
      {isCovered && <Lobby />}
      <ReplayRefusal />
      <Debugging />
      <p className="only-heard" role="log" aria-live="polite">{spoken}</p>
    </>
  )
}
