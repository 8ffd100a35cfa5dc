/**
 * A canvas that fills the playing area and is drawn in game units. For richer graphics, the stage provides `Phaser`.
 */

/** @param {import("hostless/scene").Stage} stage */
export const makeBoard = ({ parent, theme }) => {
  const canvas = parent.appendChild(document.createElement("canvas"))
  canvas.style.cssText = "display: block; width: 100%; height: 100%"
  const pen = canvas.getContext("2d")
  /** Pixels per game unit. */
  let scale = 1
  return {
    canvas,
    /** Clears the canvas and sets its width in game units. */
    clear: (width) => {
      canvas.width = parent.clientWidth * devicePixelRatio
      canvas.height = parent.clientHeight * devicePixelRatio
      scale = canvas.width / width
    },
    disc: (x, y, radius, color) => {
      pen.fillStyle = color
      pen.beginPath()
      pen.arc(x * scale, y * scale, radius * scale, 0, 2 * Math.PI)
      pen.fill()
    },
    label: (x, y, text) => {
      pen.fillStyle = theme().ink
      pen.font = `600 ${15 * devicePixelRatio}px system-ui, sans-serif`
      pen.textAlign = "center"
      const half = pen.measureText(text).width / 2
      pen.fillText(
        text,
        Math.min(Math.max(x * scale, half), canvas.width - half),
        Math.max(y * scale, 15 * devicePixelRatio)
      )
    }
  }
}
