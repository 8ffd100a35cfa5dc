import { hostless } from "hostless/vite"
import { defineConfig } from "vite"

export default defineConfig({
  plugins: [hostless({ game: "./game.ts", output: "dist-node/main.js" })],
  // React and the client together are just over Vite's default limit.
  build: { chunkSizeWarningLimit: 700 }
})
