/** Whose turn it is, as a client sees it. */
import type { OwnView, RoomView } from "../../../protocol/View.ts"

/** Without a turn, everybody may move. A client may know only its own part of a hidden turn. */
export const mayMoveIn = (
  { own, view: { context } }: { readonly own?: OwnView | null | undefined; readonly view: Pick<RoomView, "context"> },
  seat: number
): boolean => context?.turn === undefined || (context.turn.seats?.some((one) => one === seat) ?? own?.hasTurn === true)
