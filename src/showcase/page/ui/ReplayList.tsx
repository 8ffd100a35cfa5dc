/** The list of recorded matches, and the error shown when a replay cannot be opened. */
import { useAtom, useAtomValue } from "@effect-atom/atom-react"
import { type JSX, useEffect } from "react"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"

const moment = new Intl.DateTimeFormat(words.locale, { dateStyle: "medium", timeStyle: "short" })

export const ReplayList = (): JSX.Element | null => {
  const { replaying } = useController()
  const recordings = useAtomValue(state.recordings)
  const older = useAtomValue(state.olderRecordings)
  const isOpen = useAtomValue(state.link)._tag === "open"
  useEffect(() => void (isOpen && replaying.look(false)), [isOpen, replaying])
  if (recordings.length === 0) return null
  return (
    <select
      className="replay-list"
      aria-label={words.replay.watch}
      value=""
      onChange={({ currentTarget: { value } }) =>
        void (value === older ? replaying.listOlder(value) : replaying.open(value))}
    >
      <option value="" hidden>{words.replay.watch}</option>
      {recordings.map(({ atMs, id }) => (
        <option key={id} value={id}>{id.replace(/-\w+$/, "")} · {moment.format(atMs)}</option>
      ))}
      {older !== null && <option value={older}>{words.replay.older}</option>}
      <option disabled>{words.replay.drop}</option>
    </select>
  )
}

export const ReplayRefusal = (): JSX.Element | null => {
  const [refusal, set] = useAtom(state.replayRefusal)
  return refusal === null ? null : (
    <div className="banner replay-refusal" role="alert">
      <p>{refusal}</p>
      <button type="button" className="secondary" onClick={() => set(null)}>{words.replay.close}</button>
    </div>
  )
}
