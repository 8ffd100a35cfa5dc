import { connect } from "hostless/client"
import { Pong as game } from "hostless/games"

declare const show: (text: string) => void
declare const typed: string
declare const auth: { currentToken(): Promise<string> }

const room = await connect({ game, token: () => auth.currentToken() })

const match = await connect({ game, quickMatch: true, options: { points: 5 } })

const tv = await connect({ game, unlisted: true, spectate: true })
tv.offerCode(({ code, guests }) => {
  show(`Join with ${code}`)
  for (const guest of guests) show(`Does ${guest.name} see ${guest.check}? Then call guest.admit().`)
})

const phone = await connect({ game, code: typed, name: "Ada", onCheck: show })

export { match, phone, room }
