import { hostless } from "hostless/vite"
import { defineConfig, loadEnv } from "vite"

export default defineConfig(({ mode }) => {
  // The server file refuses players without a token, so it is used only if the app can get one.
  const accounts = loadEnv(mode, ".").VITE_TOKEN_URL && { server: "./server.ts", serverOutput: "dist-node/server.js" }
  return {
    plugins: [hostless({ game: "./game.ts", rulesOutput: "dist-node/game.js", ...accounts })],
    // React, Zod and the client together are over Vite's default limit.
    build: { chunkSizeWarningLimit: 900 }
  }
})
