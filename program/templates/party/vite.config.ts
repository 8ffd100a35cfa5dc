import { hostless } from "hostless/vite"
import { defineConfig } from "vite"

export default defineConfig({
  plugins: [hostless({
    game: "./game.ts",
    rulesOutput: "dist-node/game.js",
    server: "./server.ts",
    serverOutput: "dist-node/server.js"
  })],
  // React, Zod and the client together are over Vite's default limit.
  build: { chunkSizeWarningLimit: 900 }
})
