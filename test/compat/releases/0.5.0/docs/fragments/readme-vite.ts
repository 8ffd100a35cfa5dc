import { hostless } from "hostless/vite"

export default { plugins: [hostless({ game: "./game.ts" })] }
