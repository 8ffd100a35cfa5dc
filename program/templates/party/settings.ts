/** The game's numbers, avatars and pens. The rules and the page share them. */
export const tickRate = 10

export const rules = {
  players: { min: 2, max: 30 },
  roundsMax: 5,
  /** With more players than this, not everyone draws in each round. */
  turnsPerRound: 8,
  /** How long each phase of a turn lasts. */
  seconds: { choosing: 12, drawing: 75, reveal: 5 },
  /** A turn ends if its drawer has been disconnected for this long. */
  absenceSeconds: 20,
  /** A right guess earns `guessPoints`, and up to `speedPoints` more for being early. */
  guessPoints: 100,
  speedPoints: 400,
  /** For the drawer, per right guess. In a large party it is less, so that a turn earns at most `drawerPointsMax`. */
  drawerPoints: 150,
  drawerPointsMax: 600,
  guessLength: 30,
  /** The width and height of the paper. */
  paperSize: 1000,
  /** These two keep a move and the state small. */
  pointsPerPiece: 100,
  pointsPerDrawing: 5000
}

/** Players share avatars only if there are too few. */
export const avatars = [
  { name: "Fox", emoji: "🦊", color: "#ffb37a" },
  { name: "Frog", emoji: "🐸", color: "#a5e887" },
  { name: "Octopus", emoji: "🐙", color: "#ffa8c9" },
  { name: "Whale", emoji: "🐳", color: "#8fd8ff" },
  { name: "Chick", emoji: "🐥", color: "#ffe680" },
  { name: "Unicorn", emoji: "🦄", color: "#d3b5ff" },
  { name: "Panda", emoji: "🐼", color: "#9cebd6" },
  { name: "Owl", emoji: "🦉", color: "#e6c9a8" },
  { name: "Crab", emoji: "🦀", color: "#ffc2b8" },
  { name: "Penguin", emoji: "🐧", color: "#b8c6ff" },
  { name: "Cat", emoji: "🐱", color: "#8fd8ff" },
  { name: "Dog", emoji: "🐶", color: "#a5e887" },
  { name: "Lion", emoji: "🦁", color: "#d3b5ff" },
  { name: "Tiger", emoji: "🐯", color: "#9cebd6" },
  { name: "Koala", emoji: "🐨", color: "#ffa8c9" },
  { name: "Rabbit", emoji: "🐰", color: "#b8c6ff" },
  { name: "Pig", emoji: "🐷", color: "#9cebd6" },
  { name: "Cow", emoji: "🐮", color: "#a5e887" },
  { name: "Monkey", emoji: "🐵", color: "#ffe680" },
  { name: "Mouse", emoji: "🐭", color: "#ffb37a" },
  { name: "Bear", emoji: "🐻", color: "#8fd8ff" },
  { name: "Wolf", emoji: "🐺", color: "#ffc2b8" },
  { name: "Turtle", emoji: "🐢", color: "#ffe680" },
  { name: "Bee", emoji: "🐝", color: "#b8c6ff" },
  { name: "Butterfly", emoji: "🦋", color: "#ffc2b8" },
  { name: "Ladybird", emoji: "🐞", color: "#a5e887" },
  { name: "Snail", emoji: "🐌", color: "#d3b5ff" },
  { name: "Dolphin", emoji: "🐬", color: "#ffa8c9" },
  { name: "Shark", emoji: "🦈", color: "#ffb37a" },
  { name: "Elephant", emoji: "🐘", color: "#ffe680" },
  { name: "Giraffe", emoji: "🦒", color: "#8fd8ff" },
  { name: "Zebra", emoji: "🦓", color: "#ffa8c9" },
  { name: "Hedgehog", emoji: "🦔", color: "#9cebd6" },
  { name: "Parrot", emoji: "🦜", color: "#e6c9a8" },
  { name: "Dinosaur", emoji: "🦖", color: "#ffb37a" }
]

export const inks = [
  { name: "Black", color: "#26203a" },
  { name: "Red", color: "#e5383b" },
  { name: "Orange", color: "#fb8b24" },
  { name: "Yellow", color: "#ffd23f" },
  { name: "Green", color: "#2fb35b" },
  { name: "Blue", color: "#2f80ed" },
  { name: "Brown", color: "#8d5a34" },
  { name: "White", color: "#ffffff" }
]

export const pens = [{ name: "Thin", width: 8 }, { name: "Medium", width: 20 }, { name: "Thick", width: 60 }]

/** Each seat's avatar: the one that its player has picked, or else one that is free. */
export const avatarsOf = (picks: Readonly<Record<string, number>>, players: ReadonlyArray<{ seat: number }>) => {
  const seats = players.map(({ seat }) => seat)
  const given: Record<string, number> = {}
  for (const seat of [...seats.filter((one) => one in picks), ...seats.filter((one) => !(one in picks))]) {
    let avatar = picks[seat] ?? (seat - 1) % avatars.length
    const taken = Object.values(given)
    while (taken.length < avatars.length && taken.includes(avatar)) avatar = (avatar + 1) % avatars.length
    given[seat] = avatar
  }
  return given
}
