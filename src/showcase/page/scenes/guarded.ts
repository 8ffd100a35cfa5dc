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
  // A game with a lobby may have no view until its first match.
  const ofView = <View, Rest extends Array<unknown>, A>(call: (view: View, ...rest: Rest) => A, neutral: A) =>
    safe((view: View, ...rest: Rest) => view === null ? neutral : call(view, ...rest), neutral)
  const { aspect, breakMs, goal, keys, scoreMax, standings, track, trackPrivate } = scene
  return {
    ...scene,
    game: scene.game,
    ...(typeof aspect === "function" && { aspect: ofView(aspect, 1.5) }),
    ...(typeof goal === "function" && { goal: ofView(goal, "") }),
    ...(typeof keys === "function" && { keys: ofView(keys, "") }),
    ...(typeof scoreMax === "function" && { scoreMax: ofView(scoreMax, null) }),
    ...(standings && { standings: ofView(standings.bind(scene), []) }),
    ...(track && { track: ofView(track, {}) }),
    ...(trackPrivate && { trackPrivate: safe(trackPrivate, {}) }),
    ...(breakMs && { breakMs: ofView(breakMs.bind(scene), 0) }),
    mount: safe((stage) => {
      const mounted = scene.mount(stage)
      return {
        update: safe((frame) => frame.view === null ? undefined : mounted.update(frame), undefined),
        resize: safe((width, height) => mounted.resize?.(width, height), undefined),
        destroy: safe(() => mounted.destroy(), undefined)
      }
    }, inert)
  }
}

/** Whether an uncaught error passed through Phaser or a scene's own files, whose callbacks the page cannot wrap. */
export const isFromScene = (error: unknown, file = ""): boolean =>
  /\/assets\/(phaser|\w+Scene)|\/scene[./]/.test(`${file} ${error instanceof Error ? error.stack : ""}`)
