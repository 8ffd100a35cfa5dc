/** The lab's page, as tests use it. */
import { readFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { Run } from "../process/nodes.ts"

/** Its address. */
export const startLab = (): Promise<string> => new Run(["lab", "--headless", "--http-port", "0"]).firstLine()

/** Waits until it shows the moment that it was sent to. */
export const arrived = (page: Page): Promise<void> => page.locator("[aria-busy=false]").waitFor()

/** Notes the texts of each canvas's latest frame from now on. */
export const watchCanvases = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const { fillText, setTransform } = CanvasRenderingContext2D.prototype
    Object.assign(CanvasRenderingContext2D.prototype, {
      setTransform(this: CanvasRenderingContext2D, ...given: []) {
        Reflect.set(this.canvas, "texts", [])
        setTransform.apply(this, given)
      },
      fillText(this: CanvasRenderingContext2D, ...given: [string, number, number]) {
        Reflect.get(this.canvas, "texts").push({ text: given[0], y: given[2] })
        fillText.apply(this, given)
      }
    })
  })

/** The texts that the diagram has drawn below the lanes' names. It needs `watchCanvases`. */
export const drawnTexts = (page: Page): Promise<ReadonlyArray<string>> =>
  page.locator(".diagram canvas").first().evaluate((canvas) => {
    const texts: ReadonlyArray<{ text: string; y: number }> = Reflect.get(canvas, "texts") ?? []
    return texts.filter(({ y }) => y > 30).map(({ text }) => text)
  })

/** The texts of the diagram and of the nodes' states that are on the screen and not covered. It needs `watchCanvases`. */
export const textsInView = (page: Page): Promise<ReadonlyArray<string>> =>
  page.evaluate(() => {
    const shows = (element: Element, y: number): boolean => {
      const { left, width } = element.getBoundingClientRect()
      return [y - 5, y + 5].every((edge) => element.contains(document.elementFromPoint(left + width / 2, edge)))
    }
    const drawn = Array.from(document.querySelectorAll(".diagram canvas")).flatMap((canvas) => {
      const texts: ReadonlyArray<{ text: string; y: number }> = Reflect.get(canvas, "texts") ?? []
      return texts.filter(({ y }) => y > 30 && shows(canvas, canvas.getBoundingClientRect().top + y))
    })
    const states = Array.from(document.querySelectorAll<HTMLElement>(".states p, .states .commit")).filter((line) => {
      const { height, top } = line.getBoundingClientRect()
      return shows(line, top + height / 2)
    })
    return [...drawn.map(({ text }) => text), ...states.map(({ innerText }) => innerText)]
  })

/** The parts of which enough is on the screen and not covered, such as `<states>`. */
export const partsInView = (page: Page): Promise<ReadonlyArray<string>> =>
  page.evaluate(() => {
    /** How many of its rows of pixels are visible, and how many it has. */
    const rowsOf = (selector: string): readonly [number, number] => {
      const element = document.querySelector(selector)!
      const { height, left, top, width } = element.getBoundingClientRect()
      const rows = Array.from(
        { length: height / 4 },
        (_, at) => document.elementFromPoint(left + width / 2, top + 4 * at + 2)
      )
      return [4 * rows.filter((found) => element.contains(found)).length, height]
    }
    const isWhole = ([visible, height]: readonly [number, number]) => height >= 50 && visible >= height - 8
    return [
      ...isWhole(rowsOf(".screens")) ? ["<screens>"] : [],
      ...isWhole(rowsOf(".states ul")) ? ["<states>"] : [],
      ...rowsOf(".diagram canvas")[0] >= 100 ? ["<diagram>"] : []
    ]
  })

export const saved = async (page: Page, what: string): Promise<{ readonly path: string; readonly text: string }> => {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByLabel("Save").selectOption(what)])
  const path = await download.path()
  return { path, text: readFileSync(path, "utf8") }
}
