/** Contains a scene's errors, so that the page can show them and keep running. */
import type { MountedScene, SceneModule } from "../../../browser/scene/Scene.ts"

const inert: MountedScene = { update: () => {}, destroy: () => {} }

/** Wraps every function of a scene. One that throws calls `fail` and returns a neutral value. */
export const guarded = (scene: SceneModule, fail: (error: unknown) => void): SceneModule => {
  const safe = <Args extends Array<unknown>, A>(call: (...args: Args) => A, neutral: A) => (...args: Args): A => {
    try {
      return call(...args)
    } catch (error) {
      fail(error)
      return neutral
    }
  }
  const { aspect, goal, keys, scoreMax, standings, track, trackPrivate, winner } = scene
  return {
    ...scene,
    game: scene.game,
    ...(typeof aspect === "function" && { aspect: safe(aspect, 1.5) }),
    ...(typeof goal === "function" && { goal: safe(goal, "") }),
    ...(typeof keys === "function" && { keys: safe(keys, "") }),
    ...(typeof scoreMax === "function" && { scoreMax: safe(scoreMax, null) }),
    ...(standings && { standings: safe(standings.bind(scene), []) }),
    ...(track && { track: safe(track, {}) }),
    ...(trackPrivate && { trackPrivate: safe(trackPrivate, {}) }),
    ...(winner && { winner: safe(winner.bind(scene), null) }),
    mount: safe((stage) => {
      const mounted = scene.mount(stage)
      return {
        update: safe(mounted.update.bind(mounted), undefined),
        resize: safe((width, height) => mounted.resize?.(width, height), undefined),
        destroy: safe(() => mounted.destroy(), undefined)
      }
    }, inert)
  }
}

/** Whether an uncaught error passed through Phaser or a scene's own files, whose callbacks the page cannot wrap. */
export const isFromScene = (error: unknown, file = ""): boolean =>
  /\/assets\/(phaser|\w+Scene)|\/scene[./]/.test(`${file} ${error instanceof Error ? error.stack : ""}`)
