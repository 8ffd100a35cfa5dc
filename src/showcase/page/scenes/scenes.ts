/** Finds and loads the scene for a game. */
import type * as PhaserModule from "phaser"
import phaser from "phaser?url"
import type { SceneModule } from "../../../browser/scene/Scene.ts"
import { beside } from "../net/Place.ts"
import { words } from "../words/words.ts"
import type { InputSchema } from "./plain/choices.ts"

const builtIn: { readonly [game: string]: () => Promise<SceneModule> } = {
  gather: async () => (await import("./gather/GatherScene.ts")).gatherScene,
  pong: async () => (await import("./pong/PongScene.ts")).pongScene,
  raftian: async () => (await import("./raftian/RaftianScene.ts")).raftianScene
}

const isScene = (value: unknown): value is SceneModule =>
  typeof value === "object" && value !== null && "mount" in value && typeof value.mount === "function" &&
  "game" in value && typeof value.game === "object" && value.game !== null

const loadScene = async (game: string, ask: () => Promise<Response>): Promise<SceneModule | string> => {
  if (Object.hasOwn(builtIn, game)) return builtIn[game]!()
  const told = await ask()
  const { input, scene: hasScene } = await told.json() as {
    readonly scene: boolean
    readonly input: InputSchema | null
  }
  if (!hasScene) return (await import("./plain/PlainScene.ts")).plainScene(game, input)
  const address = beside("scene.js").href
  try {
    const { default: scene } = await import(/* @vite-ignore */ address) as { readonly default: unknown }
    return isScene(scene)
      ? scene
      : words.scenes.none(game)
  } catch (error) {
    return words.scenes.notLoaded(game, error instanceof Error ? error.message : "")
  }
}

/** What the field needs: Phaser, and either a built-in scene or the game's own. */
export interface FieldParts {
  readonly Phaser: typeof PhaserModule
  readonly scene: SceneModule
}

/**
 * Loads Phaser and the scene, or returns an error message. `ask` fetches the game's description, which also authorises
 * the download of its scene.
 */
export const loadField = async (game: string, ask: () => Promise<Response>): Promise<FieldParts | string> => {
  try {
    const library = import(/* @vite-ignore */ phaser) as Promise<typeof PhaserModule>
    const [Phaser, scene] = await Promise.all([library, loadScene(game, ask)])
    return typeof scene === "string" ? scene : { Phaser, scene }
  } catch (error) {
    // A download that fails is a TypeError. Anything else comes from code that this browser cannot run.
    return error instanceof TypeError && /fetch|import|load/i.test(error.message)
      ? words.scenes.nodeAway
      : words.scenes.notLoaded(game, error instanceof Error ? error.message : String(error))
  }
}
