import { preview } from "../values/Text.ts"

/** What a call destroys, or null if it needs no confirmation. */
export const warningOf = (call: string, request: Readonly<Record<string, unknown>>): string | null => {
  const room = `room ${preview(request["id"])}`
  switch (call) {
    case "remove":
      return `This takes the seat of player ${preview(request["player"])}, and bans them from ${room}.`
    case "end":
      return `This ends the match in ${room} for all its players.`
    case "delete":
      return `This deletes ${room} for good, with its logs, replays and copies.`
    case "resume":
      return request["state"] === undefined ? null : `This replaces the state of ${room}.`
    case "erase":
      return request["dryRun"] === true
        ? null
        : `This deletes every room in which ${
          preview(request["account"])
        } has had a seat, for the other players too, unless onErase keeps it.`
    default:
      return null
  }
}
