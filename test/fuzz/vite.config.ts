import { defineConfig } from "vite"
import { plugin } from "./Blocks.ts"

/** The configuration with which `npm run fuzz` loads the source. */
export default defineConfig({ plugins: [plugin()] })
