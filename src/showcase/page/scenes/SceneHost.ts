/** Loads a game's scene, mounts it in the page, and shows its error if it fails. */
import type { Registry } from "@effect-atom/atom-react"
import type { Frame, MountedScene, SceneModule, Stage, Told } from "../../../browser/scene/Scene.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { guarded, isFromScene } from "./guarded.ts"
import { type FieldParts, loadField } from "./scenes.ts"

const snapshotWidthMax = 720
/** Keeps the data URL well within the URL length that every browser accepts. */
const snapshotLengthMax = 48_000

export class SceneHost {
  private parts: FieldParts | null = null
  private mounted: MountedScene | null = null
  private parent: HTMLElement | null = null
  private hasFailed = false
  private isImageBlocked = false
  private drawnFrames = 0

  constructor(private readonly registry: Registry.Registry, private readonly stage: Omit<Stage, "Phaser" | "parent">) {
    addEventListener("error", ({ error, filename }) => isFromScene(error, filename) && this.show(error))
    addEventListener("unhandledrejection", ({ reason }) => isFromScene(reason) && this.show(reason))
    addEventListener("securitypolicyviolation", ({ disposition, effectiveDirective }) => {
      if (disposition === "enforce" && effectiveDirective === "img-src") this.isImageBlocked = true
    })
  }

  /** Null until it has loaded. */
  get scene(): SceneModule | null {
    return this.parts?.scene ?? null
  }

  /** Returns the scene, or null after showing why it could not be loaded. */
  async load(game: string, ask: () => Promise<Response>): Promise<SceneModule | null> {
    const loaded = await loadField(game, ask)
    if (typeof loaded === "string") {
      this.registry.set(state.sceneError, loaded)
      return null
    }
    this.parts = { ...loaded, scene: guarded(loaded.scene, this.fail) }
    this.mount()
    return this.parts.scene
  }

  /** Mounts the scene in `parent` as soon as it has loaded. Returns a function that unmounts it. */
  place(parent: HTMLElement): () => void {
    this.parent = parent
    const observer = new ResizeObserver(([entry]) => {
      const { height, width } = entry!.contentRect
      if (width > 0 && height > 0) this.mounted?.resize?.(width, height)
    })
    observer.observe(parent)
    this.mount()
    return () => {
      observer.disconnect()
      this.mounted?.destroy()
      this.mounted = null
      this.parent = null
    }
  }

  /** Publishes the scene's description of its field and rules. `view` is undefined before the first one. */
  describe(view: unknown): void {
    const { registry, scene } = this
    if (scene === null) return
    const resolve = <A>(told: Told<A, unknown> | undefined): A | null =>
      typeof told !== "function" ? told ?? null : view === undefined ? null : (told as (view: unknown) => A)(view)
    registry.set(state.aspect, resolve(scene.aspect) ?? registry.get(state.aspect))
    registry.set(state.goal, scene.goal === undefined ? "" : resolve(scene.goal) ?? registry.get(state.goal))
    registry.set(state.hands, scene.hands ?? "directions")
    registry.set(state.keys, resolve(scene.keys))
    registry.set(state.press, scene.press ?? null)
    registry.set(state.scoreMax, resolve(scene.scoreMax))
    registry.set(state.roomOptions, scene.roomOptions ?? null)
  }

  draw(frame: Frame): void {
    if (this.mounted === null || this.hasFailed) return
    this.mounted.update(frame)
    // Phaser needs a few frames to boot and draw.
    if (++this.drawnFrames === 6) this.registry.set(state.lastFrame, null)
  }

  /** The field as a JPEG data URL, or null if there is nothing to capture. */
  snapshot(): string | null {
    const source = this.parent?.querySelector("canvas")
    if (source == null || source.width * source.height === 0) return null
    const scale = Math.min(1, snapshotWidthMax / Math.max(source.width, source.height))
    const copy = Object.assign(document.createElement("canvas"), {
      width: Math.ceil(source.width * scale),
      height: Math.ceil(source.height * scale)
    })
    const pen = copy.getContext("2d")!
    pen.fillStyle = this.stage.theme().field
    pen.fillRect(0, 0, copy.width, copy.height)
    pen.drawImage(source, 0, 0, copy.width, copy.height)
    try {
      // A WebGL canvas reads as blank between frames, unless its scene preserves the drawing buffer.
      const pixels = new Uint32Array(pen.getImageData(0, 0, copy.width, copy.height).data.buffer)
      if (pixels.every((pixel) => pixel === pixels[0])) return null
      for (const quality of [0.8, 0.5, 0.2]) {
        const url = copy.toDataURL("image/jpeg", quality)
        if (url.length <= snapshotLengthMax) return url
      }
      return null
    } catch {
      // Privacy settings can forbid reading a canvas.
      return null
    }
  }

  /** Shows a mistake of the scene's author without stopping the scene. */
  report(error: unknown): void {
    console.error(error)
    this.show(error)
  }

  private mount(): void {
    if (this.parts === null || this.parent === null || this.mounted !== null) return
    this.mounted = this.parts.scene.mount({ ...this.stage, Phaser: this.parts.Phaser, parent: this.parent })
  }

  private readonly fail = (error: unknown): void => {
    if (this.hasFailed) return
    this.hasFailed = true
    this.report(error)
  }

  private show(error: unknown): void {
    if (this.registry.get(state.sceneError) !== null) return
    const message = error instanceof Error ? error.message : String(error)
    this.registry.set(
      state.sceneError,
      words.scenes.failed(this.isImageBlocked ? `${message} (${words.scenes.imageBlocked})` : message)
    )
  }
}
