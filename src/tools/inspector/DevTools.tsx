/** The dev server's part of the header. */
import { type ReactNode, useState } from "react"
import type { About } from "../../protocol/InspectorServer.ts"
import { crashHost } from "./Calls.ts"
import { textIn } from "./ChosenFile.ts"
import { useAttempt } from "./Notices.tsx"
import { Dialog } from "./Widgets.tsx"

/** Loads a recording into the inspected room. */
export type Load = (file: Promise<string>) => void

export const DevTools = (
  { about: { nodes, phone }, onLoad }: { about: Extract<About, { mode: "dev" }>; onLoad: Load }
): ReactNode => {
  const attempt = useAttempt()
  const [showsPhone, showPhone] = useState(false)
  const [isCrashing, setCrashing] = useState(false)
  const crash = async (): Promise<void> => {
    setCrashing(true)
    await attempt(async () => `Crashed ${(await crashHost()).killed}. Another node takes over.`)
    setCrashing(false)
  }
  return (
    <div className="row">
      <span className="muted">Host: {nodes.find(({ isHost }) => isHost)?.name ?? "none"}</span>
      <button disabled={isCrashing} onClick={crash}>Crash the host</button>
      <button onClick={() => showPhone(true)}>Phone</button>
      <label className="button">
        Load a file
        <input
          type="file"
          onChange={({ target }) => {
            if (target.files?.[0]) onLoad(textIn(target.files[0]))
            // Otherwise choosing the same file again is not a change.
            target.value = ""
          }}
        />
      </label>
      {showsPhone && (
        <Dialog title="Join from a phone" onClose={() => showPhone(false)}>
          {phone === null
            ? (
              <p>
                Start Vite with <code>--host</code> to get a QR code for phones on your network.
              </p>
            )
            : (
              <>
                <img className="qr" src={phone.qrCode} alt="QR code of the address" />
                <code>{phone.url}</code>
              </>
            )}
          <footer>
            <button>Close</button>
          </footer>
        </Dialog>
      )}
    </div>
  )
}
