/** Records a page as an animated GIF, using Chromium's screencast and ffmpeg. */
import { execFileSync } from "node:child_process"
import { mkdirSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import type { Locator, Page } from "playwright-core"
import { temporaryDirectory } from "../process/nodes.ts"

const framesPerSecond = 20

/** Records, in real time, what the page shows while `act` runs. */
export const record = async (page: Page, path: string, act: () => Promise<void>): Promise<void> => {
  const devtools = await page.context().newCDPSession(page)
  const frames: Array<{ readonly data: string; readonly seconds: number }> = []
  devtools.on("Page.screencastFrame", ({ data, metadata, sessionId }) => {
    frames.push({ data, seconds: metadata.timestamp! })
    devtools.send("Page.screencastFrameAck", { sessionId }).catch(() => {})
  })
  await devtools.send("Page.startScreencast", { format: "png" })
  await act()
  await devtools.send("Page.stopScreencast")
  await page.close()

  const directory = temporaryDirectory()
  const list = frames.sort((a, b) => a.seconds - b.seconds).map(({ data, seconds }, index) => {
    writeFileSync(join(directory, `${index}.png`), data, "base64")
    return `file ${index}.png\nduration ${((frames[index + 1]?.seconds ?? seconds) - seconds).toFixed(4)}\n`
  })
  writeFileSync(join(directory, "frames.txt"), list.join(""))
  // One palette and no dithering, so that whatever stands still takes no space.
  const filter = `fps=${framesPerSecond},split[a][b];[a]palettegen=max_colors=192[p];[b][p]paletteuse=dither=none`
  mkdirSync(dirname(path), { recursive: true })
  execFileSync("ffmpeg", [
    "-y",
    "-v",
    "error",
    "-f",
    "concat",
    "-i",
    join(directory, "frames.txt"),
    "-vf",
    filter,
    path
  ])
}

/** Clicks an element with a visible pointer, since a screencast does not show the real one. */
export const clickVisibly = async (target: Locator): Promise<void> => {
  await target.evaluate(async (element) => {
    const { height, width, x, y } = element.getBoundingClientRect()
    const pointer = document.body.appendChild(document.createElement("div"))
    pointer.innerHTML =
      `<svg width="24" height="30" viewBox="0 0 16 20"><path d="M1 1v15l4-4 3 7 3-1-3-7h6z" fill="#fff" stroke="#000"/></svg>`
    Object.assign(pointer.style, { position: "fixed", left: `${x + width * 0.86}px`, top: `${y + height * 0.5}px` })
    pointer.style.pointerEvents = "none"
    await pointer.animate({ translate: ["-90px 150px", "0 0"] }, { duration: 900, easing: "ease-out" }).finished
    pointer.animate({ opacity: [1, 1, 1, 0] }, { duration: 1_200, fill: "forwards" })
  })
  await target.dispatchEvent("click")
}
