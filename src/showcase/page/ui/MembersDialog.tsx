/** The dialog in which the moderator of a private cluster locks it and removes nodes. */
import { type JSX, useEffect, useRef, useState } from "react"
import type { Member, MemberList } from "../../../protocol/Members.ts"
import type { Controller } from "../Controller.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"

/** Members come and go, and this node may become the moderator. */
const refreshEveryMs = 2_000

/** Null if the node does not answer, or if this page may not administer it. */
const fetchMembers = (controller: Controller): Promise<MemberList | null> =>
  controller.ask("api/members").then((response) => response.ok ? response.json() as Promise<MemberList> : null)
    .catch(() => null)

/** A removed node cannot return with the same key, so removing needs a second click. */
const Row = ({ isOnline, member, remove }: {
  readonly member: Member
  readonly isOnline: boolean
  readonly remove: () => void
}): JSX.Element => {
  const [isSure, ask] = useState(false)
  return (
    <li className="charge-player">
      <i className={`lamp lamp-${isOnline ? "up" : "down"}`} aria-hidden="true" />
      <span className="charge-text">{member.name}</span>
      {!isOnline && <span className="quiet">{words.nodes.down}</span>}
      <span className="charge-acts">
        <button
          type="button"
          className="secondary"
          onClick={() => isSure ? remove() : ask(true)}
          onBlur={() => ask(false)}
        >
          {isSure ? words.members.removeForSure : words.charge.remove}
        </button>
      </span>
    </li>
  )
}

export const MembersDialog = (): JSX.Element | null => {
  const controller = useController()
  const [list, setList] = useState<MemberList | null>(null)
  const [refusal, setRefusal] = useState<string | null>(null)
  const dialog = useRef<HTMLDialogElement>(null)
  const refresh = (): void => void fetchMembers(controller).then((found) => found !== null && setList(found))
  useEffect(() => {
    refresh()
    const timer = setInterval(refresh, refreshEveryMs)
    return () => clearInterval(timer)
  }, [controller])
  if (list === null || !list.members.some(({ isModerator, isSelf }) => isSelf && isModerator)) return null
  const decide = (action: string): void =>
    void controller.ask(`api/members/${action}`, "POST")
      .then(async (response) => response.ok ? null : (await response.text()).trim(), () => words.page.noAnswer)
      .then(setRefusal).then(refresh)
  const others = list.members.filter(({ isSelf }) => !isSelf)
  return (
    <>
      <button type="button" className="secondary" onClick={() => dialog.current?.showModal()}>
        {words.members.open}
      </button>
      <dialog ref={dialog} className="share charge members" aria-labelledby="members-title">
        <h2 id="members-title">{words.members.title}</h2>
        <p role="status">{list.isLocked ? words.members.locked : words.members.unlocked}</p>
        {refusal !== null && <p className="refusal" role="alert">{refusal}</p>}
        <div className="charge-room">
          <button type="button" className="secondary" onClick={() => decide(list.isLocked ? "unlock" : "lock")}>
            {list.isLocked ? words.members.unlock : words.members.lock}
          </button>
        </div>
        {others.length > 0 && (
          <ul className="charge-players">
            {others.map((member) => (
              <Row
                key={member.key}
                member={member}
                isOnline={member.isOnline}
                remove={() => decide(`remove?member=${member.peerId}`)}
              />
            ))}
          </ul>
        )}
        {list.removed.length > 0 && <p>{words.members.removed(list.removed.map(({ name }) => name).join(", "))}</p>}
        <form method="dialog">
          <button className="secondary">{words.charge.done}</button>
        </form>
      </dialog>
    </>
  )
}
