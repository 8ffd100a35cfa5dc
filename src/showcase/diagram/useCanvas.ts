/** Keeps a canvas painted at its current size and in the current colour scheme. */
import { type RefObject, useEffect, useRef, useState, useSyncExternalStore } from "react"
import type { Sheet } from "./Diagram.ts"
import { type Palette, palettes } from "./Palette.ts"
import { paint, type Shape } from "./Shapes.ts"

const night = matchMedia("(prefers-color-scheme: dark)")
/** Reading `night.matches` during a change makes Chromium skip the event, so only the event updates this. */
let isNight = night.matches
night.addEventListener("change", ({ matches }) => isNight = matches)
const onSchemeChange = (changed: () => void) => {
  night.addEventListener("change", changed)
  return () => night.removeEventListener("change", changed)
}

export const usePalette = (): Palette =>
  useSyncExternalStore(onSchemeChange, () => isNight ? palettes.dark : palettes.light)

/** A style sheet can enlarge the diagram with `--magnified`, for example for a projector. */
export const magnification = (canvas: Element): number =>
  Number(getComputedStyle(canvas).getPropertyValue("--magnified") || 1)

/** Draws after each render, and on every frame in which `time` has changed. */
export const useCanvas = (
  time: () => number,
  draw: (sheet: Sheet) => ReadonlyArray<Shape>
): RefObject<HTMLCanvasElement | null> => {
  const canvas = useRef<HTMLCanvasElement>(null)
  const [{ height, scale, width }, setSize] = useState({ width: 0, height: 0, scale: 1 })
  const palette = usePalette()
  useEffect(() => {
    const observer = new ResizeObserver(([{ contentRect, target }]) => {
      const by = magnification(target)
      setSize({ width: contentRect.width / by, height: contentRect.height / by, scale: by })
    })
    observer.observe(canvas.current!)
    return () => observer.disconnect()
  }, [])
  useEffect(() => {
    let drawnMs = NaN
    let request = requestAnimationFrame(function frame() {
      request = requestAnimationFrame(frame)
      if (drawnMs === time() || width === 0 || canvas.current === null) return
      drawnMs = time()
      paint(canvas.current, width, height, scale * devicePixelRatio, draw({ width, height, palette }))
    })
    return () => cancelAnimationFrame(request)
  })
  return canvas
}
