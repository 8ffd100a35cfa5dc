import type { ReactNode } from "react"
import type { ControlAnswer } from "../../../protocol/Inspection.ts"
import { useAnswer } from "../useAnswer.ts"
import { count, size } from "../values/Text.ts"
import { Problem, Table } from "../Widgets.tsx"
import { nameOf } from "./Events.tsx"
import type { RoomProps } from "./useRoom.ts"

export const Measures = ({ room: { inspection: { id, position } } }: RoomProps): ReactNode => {
  const { answer, error } = useAnswer<ControlAnswer<"measure">>("dev/measure", { id }, 1000)
  // A player who has changed nodes is reported by each of them.
  const total = (seat: number, field: "bytes" | "bytesPerSecond"): string =>
    size(answer!.players.reduce((sum, player) => player.seat === seat ? sum + player[field] : sum, 0))
  const seats = [...new Set(answer?.players.map(({ seat }) => seat))].sort((a, b) => a - b)
  return (
    <div className="figures">
      <Problem text={error?.message} />
      <Table columns={["Player", "Receiving", "In total"]}>
        {seats.map((seat) => (
          <tr key={seat}>
            <td>{nameOf(position, seat)}</td>
            <td>{total(seat, "bytesPerSecond")}/s</td>
            <td>{total(seat, "bytes")}</td>
          </tr>
        ))}
      </Table>
      <Table columns={["Rule", "Calls", "Mean", "Longest"]}>
        {answer?.rules.map(({ calls, maxMs, meanMs, rule }) => (
          <tr key={rule}>
            <td>
              <code>{rule}</code>
            </td>
            <td>{count(calls)}</td>
            <td>{meanMs.toFixed(3)} ms</td>
            <td>{maxMs.toFixed(3)} ms</td>
          </tr>
        ))}
      </Table>
    </div>
  )
}
