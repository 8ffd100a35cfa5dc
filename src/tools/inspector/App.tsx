import { type ReactNode, useState } from "react"
import type { Inspection } from "../../protocol/Inspection.ts"
import type { About } from "../../protocol/InspectorServer.ts"
import { backend, control } from "./Calls.ts"
import { DevTools } from "./DevTools.tsx"
import { closeOverlays } from "./frames/Overlays.ts"
import { Stage } from "./frames/Stage.tsx"
import { useFrames } from "./frames/useFrames.ts"
import { useAttempt } from "./Notices.tsx"
import { ApiPage } from "./pages/ApiPage.tsx"
import { Failures } from "./pages/Failures.tsx"
import { RoomsPage } from "./pages/RoomsPage.tsx"
import { RoomPage } from "./room/RoomPage.tsx"
import { linkTo, useRoute } from "./Route.ts"
import { useAnswer } from "./useAnswer.ts"
import { Badge, Problem } from "./Widgets.tsx"

const pages = { rooms: "Rooms", room: "Inspect", failures: "Failures", api: "API" }

const Inspector = ({ about }: { about: About }): ReactNode => {
  const route = useRoute()
  const isDev = about.mode === "dev"
  const room = route.room ?? (isDev ? "main" : undefined)
  const page = route.page ?? (room === undefined ? "rooms" : "room")
  const frames = useFrames(route.room)
  const attempt = useAttempt()
  const [loads, setLoads] = useState(0)
  const load = (file: Promise<string>): Promise<void> =>
    attempt(async () => {
      const id = room!
      const { notice } = await control("load", { id, file: await file })
      const { position } = await backend<Inspection>("inspect", { id })
      frames.fill(id, position.seats.filter(({ isVacant }) => isVacant).length)
      closeOverlays()
      setLoads((count) => count + 1)
      location.hash = linkTo({ room: id })
      return notice ?? "Loaded the file. The room is paused at its last event."
    })
  return (
    <>
      <header className="top">
        <h1>
          <img src="icon.svg" alt="" />hostless <span className="muted">inspector</span>
        </h1>
        <nav>
          {Object.entries(pages).filter(([name]) => name !== "room" || room !== undefined).map(([name, title]) => (
            <a key={name} href={linkTo({ page: name, room: route.room })} aria-current={name === page && "page"}>
              {title}
            </a>
          ))}
        </nav>
        {isDev
          ? <DevTools about={about} onLoad={load} />
          : (
            <p className="row">
              <Badge text="live" />
              <code>{about.server}</code>
            </p>
          )}
      </header>
      <main>
        {/* In development it stays behind the other pages, so that its frames stay connected. */}
        {room !== undefined && (isDev || page === "room") && (
          <RoomPage
            id={room}
            recording={route.recording}
            loads={loads}
            isHidden={page !== "room"}
            onLoad={isDev ? load : null}
            stage={(inspection) =>
              isDev && (
                <Stage
                  app={about.app}
                  frames={frames}
                  inspection={inspection}
                  isHidden={route.recording !== undefined}
                />
              )}
          />
        )}
        {page === "rooms" && <RoomsPage />}
        {page === "failures" && (
          <div className="page">
            <h2>Failures</h2>
            <Failures onLoad={isDev ? load : null} />
          </div>
        )}
        {page === "api" && <ApiPage room={room} call={route.call} server={isDev ? "the dev server" : about.server} />}
      </main>
    </>
  )
}

export const App = (): ReactNode => {
  const { answer, error } = useAnswer<About>("local/about", {}, 2000)
  return answer === undefined ? <Problem text={error?.message} /> : <Inspector about={answer} />
}
