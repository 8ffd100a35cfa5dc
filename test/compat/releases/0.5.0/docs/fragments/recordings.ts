import { getRecording, listRecordings, type Room } from "hostless/client"
import { Gather as game } from "hostless/games"
import { testRoom } from "hostless/testkit"
import { test } from "node:test"

declare const room: Room
declare const link: HTMLAnchorElement

test("the last card can be played", async () => {
  const file = await import("./bug.hostless-recording?raw")
  testRoom(game, { recording: file.default })
})

const [latest] = await listRecordings(room)
const file = await getRecording(room, { key: latest?.key })
link.href = URL.createObjectURL(new Blob([file]))
link.download = "bug.hostless-recording"
