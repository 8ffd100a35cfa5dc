/** Opening, saving and sharing. */
import { type JSX, useRef } from "react"
import { decodeText } from "../../../core/data/text/TextFile.ts"
import { mermaidOf } from "../../../core/diagnosis/trace/Recording.ts"
import { isRoutine } from "../../../core/diagnosis/trace/Words.ts"
import { download } from "../../../tools/inspector/download.ts"
import { Diagram } from "../../diagram/Diagram.ts"
import { palettes } from "../../diagram/Palette.ts"
import { svgOf } from "../../diagram/Shapes.ts"
import { linkOf } from "./Address.ts"
import { Button } from "./controls.tsx"
import type { Guide } from "./Guide.ts"
import type { Player } from "./Player.ts"

const sheet = { width: 800, height: 900, palette: palettes.light }
/** Mermaid rejects diagrams with many more messages than this. */
const mermaidMax = 400
const traceMegabytesMax = 64

const exports: Record<string, (player: Player) => void> = {
  "Diagram (SVG)": ({ outlook, tape }) =>
    download("lab.svg", svgOf(sheet.width, sheet.height, new Diagram(tape.recording, outlook, sheet).shapes)),
  "Sequence (Mermaid)": ({ outlook, tape }) => {
    const { entries, lanes } = tape.recording.traceAt(outlook.nowMs)
    download(
      "lab.mmd",
      mermaidOf(lanes, entries.filter((entry) => !isRoutine(entry) && entry.kind !== "discovery").slice(-mermaidMax))
    )
  },
  Trace: ({ outlook, tape }) => download("lab.hostless-trace", JSON.stringify(tape.recording.traceAt(outlook.nowMs))),
  Replay: (player) => player.saveReplay(),
  Scenario: ({ text }) => download("lab.txt", `${text}\n`)
}

/** Opens a trace or a scenario. */
export const openFile = async (player: Player, file: File | undefined): Promise<unknown> => {
  if (file === undefined) return
  if (file.size > traceMegabytesMax * 2 ** 20) {
    return player.set({
      notice: `${file.name} is too large. The limit is ${traceMegabytesMax} MB for a trace and 1 MB for a scenario.`
    })
  }
  let text: string
  try {
    text = decodeText(new Uint8Array(await file.arrayBuffer()), file.name)
  } catch (error) {
    return player.set({ notice: (error as Error).message })
  }
  if (!text.trimStart().startsWith("{")) return player.open(text)
  const trace = (await import("../../../protocol/Trace.ts")).readTrace(text)
  if (trace !== null) return player.openTrace(file.name, trace)
  const { formatOfJson, tooNew } = await import("../../../protocol/StoredFormat.ts")
  return player.set({
    notice: tooNew(file.name, formatOfJson(text, "hostlessTrace"), 1)
      ?? `${file.name} is not a valid trace. Create one with "hostless trace".`
  })
}

const share = async (guide: Guide): Promise<void> => {
  const { player } = guide
  history.replaceState(null, "", linkOf(guide))
  // The clipboard API is not available on pages served without TLS.
  const isCopied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false)
  player.set({ notice: isCopied ? "Link copied." : "Copy the link from the address bar." })
}

export const Files = ({ guide }: { readonly guide: Guide }): JSX.Element => {
  const { player } = guide
  const picker = useRef<HTMLInputElement>(null)
  return (
    <div className="row files">
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ target }) => void openFile(player, target.files?.[0]).then(() => target.value = "")}
      />
      <Button hint="Open a scenario, or a trace of a real cluster." onPress={() => picker.current!.click()}>
        Open…
      </Button>
      <select aria-label="Save" value="" onChange={({ target }) => exports[target.value]!(player)}>
        <option value="" hidden>Save…</option>
        {Object.keys(exports).slice(0, player.isFile ? -2 : undefined).map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <Button className="strong" isDisabled={player.isFile} onPress={() => share(guide)}>Share this moment</Button>
    </div>
  )
}
