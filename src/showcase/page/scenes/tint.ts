/** Tints images with either of Phaser's renderers. The canvas renderer ignores tints, so it gets coloured copies instead. */
import type Phaser from "phaser"
import { paint, toNumber, versionOf } from "./painting.ts"

const separator = "|"

/** For each copy, the version of the texture that it was made from. */
const copied = new WeakMap<Phaser.Textures.Texture, number>()

const hasWebGl = (scene: Phaser.Scene): boolean => "gl" in scene.renderer

/** Colours an image whose texture is white. Use a small set of colours: without WebGL each one costs a texture. */
export const tint = (image: Phaser.GameObjects.Image, color: string): Phaser.GameObjects.Image => {
  if (hasWebGl(image.scene)) return image.setTint(toNumber(color))
  const { textures } = image.scene
  const original = textures.get(image.texture.key.split(separator)[0]!)
  const key = original.key + separator + color
  const isCurrent = textures.exists(key) && copied.get(textures.get(key)) === versionOf(original)
  if (!isCurrent) {
    const source = original.getSourceImage() as HTMLCanvasElement
    paint(textures, key, source.width, source.height, 1, (pen) => {
      pen.drawImage(source, 0, 0)
      pen.globalCompositeOperation = "source-in"
      pen.fillStyle = color
      pen.fillRect(0, 0, source.width, source.height)
      pen.globalCompositeOperation = "source-over"
    })
    copied.set(textures.get(key), versionOf(original))
  }
  return isCurrent && image.texture.key === key ? image : image.setTexture(key)
}

/** Updates an image after its texture was repainted at a new size. Otherwise Phaser keeps the old origin. */
export const refit = (image: Phaser.GameObjects.Image): void => {
  const [key, color] = image.texture.key.split(separator)
  image.setTexture(key!)
  if (color !== undefined) tint(image, color)
}
