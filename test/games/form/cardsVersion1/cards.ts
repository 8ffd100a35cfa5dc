/** The deck and the numbers of the game, shared by the rules, the bot and the page. A card is a string such as "10♥". */
export const rules = {
  handSize: 6,
  turnSeconds: 20,
  pauseSeconds: 4,
  caughtDraws: 3,
  wrongCallDraws: 2,
  chatLength: 120
}

export const suits = ["♠", "♥", "♣", "♦"]
const ranks = ["2", "3", "4", "5", "6", "7", "8", "9", "10", "J", "Q", "K", "A"]
export const allCards = suits.flatMap((suit) => ranks.map((rank) => rank + suit))

export const rankOf = (card: string) => card.slice(0, -1)
export const suitOf = (card: string) => card.slice(-1)
export const isEight = (card: string) => rankOf(card) === "8"

/** Whether the card can be played face up. Eights are always played face down, so that any card could be one. */
export const follows = (card: string, top: string) =>
  !isEight(card) && (rankOf(card) === rankOf(top) || suitOf(card) === suitOf(top))
