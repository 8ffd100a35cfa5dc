import { hostless } from "hostless/vite"
import { defineConfig } from "vite"

export default defineConfig({
  plugins: [hostless({ game: "./game.ts" })],
  build: { chunkSizeWarningLimit: 1_000 }
})
