/** The page's entry point. */
import { Registry, RegistryContext, scheduleTask } from "@effect-atom/atom-react"
import { createRoot } from "react-dom/client"
import { openSession } from "../../browser/client/index.ts"
import { Controller } from "./Controller.ts"
import { exposeForTests } from "./exposed.ts"
import { arrive } from "./net/Moving.ts"
import { beside, isAddressed, isInSite } from "./net/Place.ts"
import "./styles/base.css"
import "./styles/layout.css"
import "./styles/lobby.css"
import "./styles/match.css"
import "./styles/panels.css"
import "./styles/dialogs.css"
import "./styles/narrow.css"
import "./styles/plain.css"
import "./styles/landscape.css"
import "./styles/replay.css"
import "./styles/demo.css"
import { App } from "./ui/App.tsx"
import { ControllerContext } from "./ui/context.ts"
import { words } from "./words/words.ts"

document.documentElement.lang = words.locale
// Pasting a link with a new key changes only the fragment, which does not reload the page by itself.
addEventListener("hashchange", () => isAddressed() && location.reload())

// Not a top-level await, which Safari mishandles when lazily loaded modules import this one.
void arrive().then(async (arrival) => {
  const session = await openSession({
    ...isInSite ? { spectate: "if-full" } : { url: beside("./").href, key: arrival.key || undefined },
    relocate: ({ page }): Promise<boolean> => controller.moveTo(page)
  })
  const registry = Registry.make({ scheduleTask })
  const controller: Controller = new Controller(registry, session, arrival)
  exposeForTests(controller, registry)
  controller.start()

  createRoot(document.getElementById("page")!).render(
    <RegistryContext.Provider value={registry}>
      <ControllerContext.Provider value={controller}>
        <App />
      </ControllerContext.Provider>
    </RegistryContext.Provider>
  )
})
