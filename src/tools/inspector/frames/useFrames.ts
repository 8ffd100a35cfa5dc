/** The frames' players. They last as long as the tab, so a reload returns each to its seat. */
import { useEffect, useEffectEvent, useState } from "react"
import type { FramePlayer, FrameReport } from "../../../protocol/InspectorServer.ts"
import { linkTo } from "../Route.ts"

export interface Frame {
  readonly player: FramePlayer
  /** Null until the app connects. */
  readonly report: FrameReport | null
}

export interface Frames {
  /** The frames of the inspected room, and those whose app chooses its own. */
  readonly shown: ReadonlyArray<Frame>
  readonly add: (player?: Partial<FramePlayer>) => void
  readonly change: (id: string, player: Partial<FramePlayer>) => void
  readonly remove: (id: string) => void
  /** Provides a frame for each vacant seat, starting with those that have no seat. */
  readonly fill: (room: string, vacancies: number) => void
}

interface Roster {
  /** Ids are not reused, because each names a frame's storage. */
  readonly lastId: number
  readonly frames: ReadonlyArray<Frame>
}

const storageKey = "hostless:inspector-frames"
const filledMax = 8

const withPlayer = ({ frames, lastId }: Roster, given: Partial<FramePlayer>): Roster => {
  const id = String(lastId + 1)
  const player = { id, room: null, name: `Player ${id}`, account: `player-${id}`, lagMs: 0, isOffline: false, ...given }
  return { lastId: lastId + 1, frames: [...frames, { player, report: null }] }
}

const roomOf = ({ player, report }: Frame): string | null => player.room ?? report?.room ?? null

const filled = (roster: Roster, room: string, vacancies: number): Roster => {
  const frames = roster.frames.map((one) => roomOf(one) === null ? { ...one, player: { ...one.player, room } } : one)
  const unseated = frames.filter((frame) => roomOf(frame) === room && frame.report?.seat == null)
  let next: Roster = { ...roster, frames }
  for (let count = unseated.length; count < Math.min(vacancies, filledMax); count++) next = withPlayer(next, { room })
  return next
}

/** Without `room`, the app chooses one, and the inspector follows it there. */
export const useFrames = (room: string | undefined): Frames => {
  const [roster, setRoster] = useState<Roster>(() =>
    JSON.parse(sessionStorage.getItem(storageKey) ?? "null") ??
      withPlayer({ lastId: 0, frames: [] }, { room: room ?? null })
  )
  useEffect(() => sessionStorage.setItem(storageKey, JSON.stringify(roster)), [roster])
  const replace = (id: string, by: (frame: Frame) => ReadonlyArray<Frame>): void =>
    setRoster((old) => ({ ...old, frames: old.frames.flatMap((frame) => frame.player.id === id ? by(frame) : frame) }))

  const onMessage = useEffectEvent(({ data: report, origin }: MessageEvent<FrameReport | null>) => {
    if (origin !== location.origin || report?._tag !== "hostless-frame") return
    const frame = roster.frames.find(({ player }) => player.id === report.id)
    if (frame === undefined) return
    const hasMoved = frame.player.room === null && report.room !== roomOf(frame)
    if (report.room !== null && report.room !== room && (room === undefined || hasMoved)) {
      const page = new URLSearchParams(location.hash.slice(1)).get("page") ?? undefined
      location.replace(linkTo({ page, room: report.room }))
    }
    // A frame reports no room while it reloads, which must not count as a move.
    replace(report.id, (old) => [{ ...old, report: { ...report, room: report.room ?? roomOf(old) } }])
  })
  useEffect(() => {
    const listener = (event: MessageEvent): void => onMessage(event)
    addEventListener("message", listener)
    return () => removeEventListener("message", listener)
  }, [])

  return {
    // An app that chooses its room may be on its way to join the others, so its frame is never closed.
    shown: roster.frames.filter(({ player }) => player.room === null || player.room === (room ?? "main")),
    add: (player) => setRoster((old) => withPlayer(old, { room: room ?? null, ...player })),
    change: (id, player) => replace(id, (frame) => [{ ...frame, player: { ...frame.player, ...player } }]),
    remove: (id) => replace(id, () => []),
    fill: (id, vacancies) => setRoster((old) => filled(old, id, vacancies))
  }
}
