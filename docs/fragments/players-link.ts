import { createGuestLink, readGuestLink } from "hostless/client"
import game from "./players-game.ts"

const link = await createGuestLink({ game })
console.log(link)

const offer = await readGuestLink({ game })
if (offer !== null && confirm(`Continue as ${offer.name}? Only agree if you made this link yourself.`)) {
  await offer.confirm()
}
