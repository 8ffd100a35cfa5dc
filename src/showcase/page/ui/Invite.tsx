/** The invitation dialog: a QR code, a link, and the command for joining with another node. */
import { useAtom, useAtomSet, useAtomValue } from "@effect-atom/atom-react"
import { type JSX, useEffect, useRef, useState } from "react"
import { withRoom } from "../../../protocol/RoomLink.ts"
import type { Welcome } from "../../../protocol/Session.ts"
import type { Controller } from "../Controller.ts"
import { type PageInfo, pageInfo } from "../net/PageInfo.ts"
import { isLoopback } from "../net/Place.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { useController } from "./context.ts"
import { Icon } from "./marks.tsx"

/** The join command for a node that does not report its own, such as one embedded in another program. */
const basicCommand = ({ cluster, game }: typeof Welcome.Type): string =>
  `hostless play ${game}${
    cluster === "lan" ? "" : ` --cluster ${/^[\w.-]+$/.test(cluster) ? cluster : JSON.stringify(cluster)}`
  }`

/** Browsers break lines after hyphens, which would split a flag such as `--ip`. */
const unbroken = (command: string): ReadonlyArray<JSX.Element | string> =>
  command.split(/( )/).map((word, at) => word.startsWith("-") ? <span key={at}>{word}</span> : word)

/** Asks the node to share its page on the network. Throws the node's message if it refuses. */
const share = async (controller: Controller): Promise<PageInfo> => {
  const response = await controller.ask("api/share", "POST")
  if (!response.ok) throw new Error((await response.text()).trim())
  return pageInfo((path) => controller.ask(path))
}

/** The QR code of the first link. It is fetched by script because an `<img>` request would not carry the key. */
const Code = ({ room }: { readonly room: string | null }): JSX.Element => {
  const controller = useController()
  const [code, setCode] = useState<string | undefined>(undefined)
  useEffect(() => {
    let drawn: string | undefined
    let current = true
    void controller.ask(`qr.svg?${new URLSearchParams({ room: room ?? "" })}`).then((response) => response.blob()).then(
      (image) => {
        if (!current) return
        drawn = URL.createObjectURL(image)
        setCode(drawn)
      },
      () => {}
    )
    return () => {
      current = false
      if (drawn !== undefined) URL.revokeObjectURL(drawn)
    }
  }, [controller, room])
  return <img src={code} alt={words.invite.code} width="260" height="260" />
}

const Address = ({ page }: { readonly page: string }): JSX.Element => {
  const [isCopied, setCopied] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const copy = (): void => {
    field.current!.select()
    // `navigator.clipboard` is only available over HTTPS.
    setCopied(document.execCommand("copy"))
  }
  return (
    <div className="share-address">
      <input ref={field} readOnly value={page} aria-label={words.invite.address} />
      <button type="button" className="secondary" onClick={copy}>
        {isCopied ? words.invite.copied : words.invite.copy}
      </button>
    </div>
  )
}

/** Only the node's operator can start sharing. Other players see the button once the page is shared. */
export const InviteButton = ({ className }: { readonly className: string }): JSX.Element | null => {
  const pages = useAtomValue(state.sharedPages)
  const invite = useAtomSet(state.isInviting)
  const { tab } = useController().session
  const isHere = useAtomValue(state.isHere)
  if (pages.length === 0 && !isHere) return null
  return (
    <button type="button" className={className} onClick={() => tab === null ? invite(true) : tab.invite()}>
      <Icon name="share" />
      <span>{words.invite.button}</span>
    </button>
  )
}

export const Invitation = (): JSX.Element => {
  const controller = useController()
  const link = useAtomValue(state.link)
  const node = useAtomValue(state.node)
  const { room } = useAtomValue(state.presence)
  const [pages, setPages] = useAtom(state.sharedPages)
  const [isInviting, invite] = useAtom(state.isInviting)
  const [refusal, setRefusal] = useState<string | null>(null)
  const [command, setCommand] = useState<string | undefined>(undefined)
  const learn = (info: PageInfo): void => {
    setPages(info.pages)
    setCommand(info.command)
  }
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    if (link._tag !== "open") return
    let current = true
    void pageInfo((path) => controller.ask(path)).catch(() => ({ pages: [] })).then((info) => current && learn(info))
    return () => {
      current = false
    }
  }, [controller, link._tag, setPages])
  useEffect(() => {
    if (!isInviting) return
    dialog.current!.showModal()
    // Otherwise the link field gets the focus and scrolls to its end.
    dialog.current!.focus()
    setRefusal(null)
    if (pages.length > 0) return
    share(controller).then(learn, (error) => setRefusal(error instanceof Error ? error.message : String(error)))
  }, [isInviting])
  const [page] = pages
  const isLocal = page !== undefined && isLoopback(new URL(page).hostname)
  return (
    <dialog
      ref={dialog}
      className="share invitation"
      tabIndex={-1}
      aria-labelledby="share-title"
      onClose={() => invite(false)}
    >
      <h2 id="share-title">{words.invite.title}</h2>
      {refusal !== null && <p className="refusal" role="alert">{refusal}</p>}
      {page !== undefined && (
        <>
          <p>{isLocal ? words.invite.local : words.invite.scan}</p>
          {isLocal ? <p>{words.invite.localLink}</p> : <Code room={room} />}
          <Address page={withRoom(page, room)} />
        </>
      )}
      <p className="share-own">
        {isLocal ? words.invite.localOwn : words.invite.own}{" "}
        <code>{unbroken(command ?? (node === null ? "" : basicCommand(node)))}</code>
      </p>
      <form method="dialog">
        <button className="secondary">{words.invite.close}</button>
      </form>
    </dialog>
  )
}
