/** The base class for the parts of a scene. It owns their images and text and rescales them. */
import type Phaser from "phaser"
import type { Stage, Theme } from "../../../browser/scene/Scene.ts"
import { shining } from "./lights.ts"
import { refit } from "./tint.ts"

/** The drawing context that all parts of a scene share. */
export interface FieldLook {
  readonly scene: Phaser.Scene
  readonly theme: Theme
  /** Canvas pixels per field unit, and CSS pixels per field unit. */
  readonly scale: number
  readonly cssScale: number
  /** Whether the player prefers reduced motion. */
  readonly calm: boolean
}

/** Builds the drawing context for `wanted` canvas pixels per field unit, with a lower limit. */
export const lookAt = (scene: Phaser.Scene, stage: Stage, theme: Theme, wanted: number): FieldLook => {
  const scale = Math.max(0.2, wanted)
  return { scene, theme, scale, cssScale: scale / (globalThis.devicePixelRatio || 1), calm: stage.reducedMotion() }
}

/** Call `restyle` once before showing a part. Phaser destroys its objects together with the scene. */
export abstract class Part<Look extends FieldLook> {
  private readonly made: Array<Phaser.GameObjects.GameObject> = []
  private readonly pictures: Array<Phaser.GameObjects.Image> = []

  constructor(protected look: Look) {}

  /** Called when the size or theme has changed, after the textures have been repainted. */
  restyle(look: Look): void {
    this.look = look
    for (const picture of this.pictures) refit(picture)
  }

  /** Removes this part from a scene that keeps running. */
  destroy(): void {
    for (const each of this.made) each.destroy()
  }

  protected keep<A extends Phaser.GameObjects.GameObject>(made: A): A {
    this.made.push(made)
    return made
  }

  protected picture(key: string, depth = 0): Phaser.GameObjects.Image {
    const picture = this.keep(this.look.scene.add.image(0, 0, key).setDepth(depth))
    this.pictures.push(picture)
    return picture
  }

  /** An image with additive blending. */
  protected light(key: string, color: string, depth = 0): Phaser.GameObjects.Image {
    return shining(this.picture(key, depth), color)
  }

  /** A text object centred on its position. */
  protected words(fontFamily: string, depth = 0, fontStyle = "bold"): Phaser.GameObjects.Text {
    return this.keep(this.look.scene.add.text(0, 0, "", { fontFamily, fontStyle }).setOrigin(0.5).setDepth(depth))
  }

  protected graphics(depth = 0): Phaser.GameObjects.Graphics {
    return this.keep(this.look.scene.add.graphics().setDepth(depth))
  }
}
