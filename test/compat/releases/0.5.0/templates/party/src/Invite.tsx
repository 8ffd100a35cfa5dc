/** The TV's invitation. Between tabs, a guest who types the code must also be let in here. */
import type { CodeOffer } from "hostless/client"
import { toDataURL } from "qrcode"
import { useEffect, useState, useSyncExternalStore } from "react"
import type { RoomProps } from "./props.ts"

export const Invite = ({ room }: RoomProps) => {
  const [offer, setOffer] = useState<CodeOffer | null>(null)
  const [renewals, setRenewals] = useState(0)
  const [picture, setPicture] = useState<string>()
  const link = useSyncExternalStore(room.subscribe, () => room.link)
  useEffect(() => void toDataURL(link, { margin: 2, scale: 8, errorCorrectionLevel: "L" }).then(setPicture), [link])
  // Between tabs a code ends after ten minutes. The next one replaces it once no guest is waiting.
  useEffect(() =>
    room.offerCode((next) => {
      setOffer(next)
      if (next.end === "expired" || (next.end !== null && next.guests.length === 0)) setRenewals(renewals + 1)
    }), [room, renewals])
  const { host, pathname } = new URL(link)
  return (
    <>
      <aside className="invite card">
        <img src={picture} alt="A QR code that leads to this game" data-link={link} />
        <p>
          Scan to join, or enter this code at <b>{host + pathname.replace(/\/$/, "")}</b>
        </p>
        <strong className="code">{offer?.code}</strong>
      </aside>
      <div className="guests">
        {offer?.guests.map(({ admit, check, decline, name, words }) => (
          <section className="card" key={check}>
            <p className="check" aria-hidden>{check}</p>
            <p>{words}</p>
            <p>
              <b>{name ?? "Someone"}</b> wants to join. Does their screen show the same pictures?
            </p>
            <button className="primary" onClick={admit}>Yes, let them in</button>
            <button onClick={decline}>No</button>
          </section>
        ))}
      </div>
    </>
  )
}
