import type { Card } from "../../../src/protocol/Card.ts"
import { PeerId } from "../../../src/protocol/Ids.ts"

export const idOf = (tab: number) => PeerId.make(`${String(tab).padStart(8, "0")}-0000-0000-0000-000000000000`)

export const cardOf = (tab: number, fields: Partial<Card> = {}): Card => ({
  id: idOf(tab),
  incarnation: 1,
  revision: 0,
  rules: { version: 1, oldest: 1 },
  tab: "visible",
  role: "light",
  ...fields
})
