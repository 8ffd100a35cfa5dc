/** Adds a rounded rectangle to the current path. The canvas's own `roundRect` is missing before Safari 16. */
export const roundRect = (
  pen: CanvasPath,
  x: number,
  y: number,
  width: number,
  height: number,
  radius: number
): void => {
  const r = Math.max(0, Math.min(radius, width / 2, height / 2))
  const right = x + width
  const bottom = y + height
  pen.moveTo(x + r, y)
  pen.arcTo(right, y, right, bottom, r)
  pen.arcTo(right, bottom, x, bottom, r)
  pen.arcTo(x, bottom, x, y, r)
  pen.arcTo(x, y, right, y, r)
  pen.closePath()
}
