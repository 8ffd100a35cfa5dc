import { hostless } from "hostless/vite"
import { defineConfig } from "vite"

export default defineConfig({
  plugins: [hostless({ game: "./game.ts", server: "./server.ts", output: "dist-node/main.js" })]
})
