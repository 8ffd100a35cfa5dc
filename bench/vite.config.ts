import { defineConfig } from "vite"
import { built } from "../vite.program.config.ts"

/**
 * Builds the studies in the same way as the program, so that measurements reflect it. Run by `bin/build.js --studies`.
 */
export default defineConfig(built(".cache/bench", {
  main: "bench/main.ts",
  flooder: "bench/flood/flooder.ts",
  frames: "bench/frames/node.ts",
  raftNode: "bench/raft/node.ts",
  storageThreadMain: "src/layers/raft/storageThreadMain.ts"
}))
