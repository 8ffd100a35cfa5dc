/** The page's colours, for scenes. Keep them in sync with the style sheet. */
import type { Theme } from "../../browser/scene/Scene.ts"

const light: Theme = {
  dark: false,
  page: "#f1eadc",
  field: "#fbf6ea",
  ink: "#241f31",
  quiet: "#6e6579",
  gold: "#f0a91b",
  accent: "#e0452b"
}

/** Also used in light mode by scenes that are always dark. */
export const dark: Theme = {
  dark: true,
  page: "#14121b",
  field: "#1d1a27",
  ink: "#f4ecdc",
  quiet: "#a59cb3",
  gold: "#ffc24a",
  accent: "#ff6a4d"
}

const query = matchMedia("(prefers-color-scheme: dark)")

export const theme = (): Theme => query.matches ? dark : light

const motion = matchMedia("(prefers-reduced-motion: reduce)")

export const reducedMotion = (): boolean => motion.matches

/** Twelve colours that are easy to tell apart on both light and dark backgrounds. */
export const playerColors: ReadonlyArray<string> = [
  "#e8503a",
  "#f28a2e",
  "#8a9a3b",
  "#3fa35b",
  "#1fa39a",
  "#3f9bdc",
  "#4a63d8",
  "#8257d4",
  "#c24fb8",
  "#ea5f8b",
  "#a8694a",
  "#70809a"
]
