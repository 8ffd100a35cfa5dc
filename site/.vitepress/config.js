/** The VitePress configuration for the pages that site/stage.js prepares. */
import { defineConfig } from "vitepress"
import { built, staged } from "../documents.js"
import { markdown } from "./markdown.js"
import { search } from "./search.js"
import { sidebar } from "./sidebar.js"

const base = process.env["SITE_BASE"] ?? "/"

export default defineConfig({
  title: "hostless",
  description: "Multiplayer games that outlive their host.",
  base,
  srcDir: staged,
  outDir: built,
  cacheDir: ".cache/vite",
  // site/deadLinks.js checks them, and anchors too.
  ignoreDeadLinks: true,
  head: [["link", { rel: "icon", href: `${base}icon.svg` }]],
  markdown: markdown(base),
  // The search index is large, but is loaded only on the first search.
  vite: { build: { chunkSizeWarningLimit: 2000, reportCompressedSize: false } },
  themeConfig: {
    logo: { src: "/icon.svg", alt: "" },
    nav: [
      { text: "Play now", link: "/play-now" },
      { text: "Guide", link: "/guide/overview", activeMatch: "^/(guide|project)/" },
      { text: "Course", link: "/tutorial/", activeMatch: "^/tutorial/" },
      { text: "API", link: "/api/", activeMatch: "^/api/" },
      { text: "Lab", link: "/lab/index.html", target: "_self" }
    ],
    sidebar: sidebar(),
    search: { provider: "local", options: search }
  }
})
