/** The diagram's colours: one per kind of entry, one per lane, which also marks that node's player and epochs, and backgrounds for log entries by term. */
const light = {
  paper: "#fbf6ea",
  field: "#ece4d2",
  ink: "#241f31",
  quiet: "#635a6e",
  gold: "#d98f00",
  discovery: "#0b7580",
  election: "#6d3bc4",
  sync: "#1c7546",
  log: "#3a6ea5",
  input: "#96600a",
  beat: "#b23f78",
  state: "#241f31",
  fault: "#c9391f",
  broken: "#241f31",
  lanes: ["#2468b4", "#1c7546", "#b4530a", "#a8327f", "#0b7580", "#6d3bc4", "#6b6b00", "#8a4b38", "#4b5d78", "#241f31"],
  terms: ["#9cc7f0", "#f3c66b", "#a4d9a0", "#f0a9c8", "#c5b3f2", "#8fd8d2"]
}
export type Palette = typeof light

const dark: Palette = {
  paper: "#1d1a27",
  field: "#2b2739",
  ink: "#f4ecdc",
  quiet: "#a79eb5",
  gold: "#ffc24a",
  discovery: "#52d0db",
  election: "#c0a0ff",
  sync: "#5cc98c",
  log: "#7fb0e8",
  input: "#e8b45c",
  beat: "#f58cbe",
  state: "#f4ecdc",
  fault: "#ff7a5c",
  broken: "#f4ecdc",
  lanes: ["#74b4ff", "#5cc98c", "#ffa45c", "#f58cd0", "#52d0db", "#c0a0ff", "#cfcf52", "#dba08c", "#a3b6d4", "#f4ecdc"],
  terms: ["#28598c", "#805c0e", "#2c6b36", "#8a3460", "#5a429c", "#176862"]
}

export const palettes = { light, dark }

export const colorOf = ({ lanes }: Palette, lane: number): string => lanes[lane % lanes.length]!

export const termColorOf = ({ terms }: Palette, term: number): string =>
  terms[(term + terms.length - 1) % terms.length]!
