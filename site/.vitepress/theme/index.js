/** The default theme, with the colours and fonts of the game's page. */
import Theme from "vitepress/theme-without-fonts"
import { Diagram } from "./Diagram.js"
import "./style.css"

/** @type {import("vitepress").Theme} */
export default {
  extends: Theme,
  enhanceApp: ({ app }) => {
    app.component("Diagram", Diagram)
  }
}
