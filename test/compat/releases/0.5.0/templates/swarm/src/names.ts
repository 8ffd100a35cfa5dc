/** Names and colours follow from a shoal's id, so the state needs neither. */
import type { Player } from "hostless/client"

const moods = ["Shy", "Sly", "Bold", "Lazy", "Wild", "Calm", "Zippy", "Salty", "Dizzy", "Jolly", "Lucky"]
const kinds = [
  "Sprat",
  "Tetra",
  "Guppy",
  "Smelt",
  "Danio",
  "Perch",
  "Bream",
  "Goby",
  "Molly",
  "Cod",
  "Koi",
  "Tuna",
  "Pike"
]

export const nameOf = (id: number, players: ReadonlyArray<Player>) =>
  id < 0
    ? `${moods[-id % moods.length]} ${kinds[-id % kinds.length]}`
    : players.find(({ seat }) => seat === id)?.name ?? "a rival"

/** Steps of the golden angle keep neighbouring ids far apart. */
export const hueOf = (id: number) => (250 + Math.abs(id) * 137.5) % 360
