/** The inspector. It contains no rules: a node computes everything that it shows. */
import { createRoot } from "react-dom/client"
import { App } from "./App.tsx"
import { Notices } from "./Notices.tsx"
import "./styles/base.css"
import "./styles/layout.css"
import "./styles/room.css"
import "./styles/values.css"
import "./styles/narrow.css"

createRoot(document.querySelector("#app")!).render(
  <Notices>
    <App />
  </Notices>
)
