/** Sets up Phaser for the built-in scenes. */
import type Phaser from "phaser"
import type { Frame, MountedScene, Stage } from "../../../browser/scene/Scene.ts"
import clear from "./clear.png?no-inline"
import white from "./white.png?no-inline"

/** A scene's contents, created once Phaser is ready. */
export interface Drawing<View> {
  readonly update: (frame: Frame<View>) => void
  /** Repaints everything after a change of size or theme. */
  readonly restyle: () => void
}

/** Starts Phaser at the parent's size and the device's pixel density. Calls `draw` when it is ready. */
export const mountDrawing = <View>(
  { Phaser, parent }: Stage,
  backgroundColor: string,
  draw: (scene: Phaser.Scene) => Drawing<View>
): MountedScene<View> => {
  const density = (): number => Math.min(3, globalThis.devicePixelRatio || 1)
  let drawing: Drawing<View> | null = null
  const game = new Phaser.Game({
    // WebGL where the browser has it, and a 2D canvas otherwise.
    type: Phaser.AUTO,
    // Lets the page capture the last frame before it moves to another node.
    preserveDrawingBuffer: true,
    parent,
    banner: false,
    // Phaser's own are data URLs, which a Content Security Policy may forbid.
    images: { default: clear, missing: clear, white },
    audio: { noAudio: true },
    input: { keyboard: false, mouse: false, touch: false, gamepad: false },
    autoFocus: false,
    // The textures are already antialiased, so multisampling would cost more than it adds.
    antialiasGL: false,
    // On some renderers, multi-texture batching causes artefacts at the edges of rotated images.
    maxTextures: 1,
    backgroundColor,
    disableContextMenu: false,
    scale: {
      mode: Phaser.Scale.NONE,
      width: Math.max(1, Math.round(parent.clientWidth * density())),
      height: Math.max(1, Math.round(parent.clientHeight * density())),
      zoom: 1 / density()
    },
    scene: {
      create(this: Phaser.Scene) {
        drawing = draw(this)
      }
    }
  })
  return {
    update: (frame) => drawing?.update(frame),
    resize: (cssWidth, cssHeight) => {
      game.scale.setZoom(1 / density())
      game.scale.resize(Math.round(cssWidth * density()), Math.round(cssHeight * density()))
      // Phaser keeps the previous CSS size when the zoom is 1.
      game.canvas.style.width = `${cssWidth}px`
      game.canvas.style.height = `${cssHeight}px`
      drawing?.restyle()
    },
    destroy: () => {
      drawing = null
      game.destroy(true)
    }
  }
}
