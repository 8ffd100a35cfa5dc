/** The names that a game developer needs, in the order of need. The API reference starts with them. */

/** @type {ReadonlyArray<readonly [entry: string, name: string, purpose: string]>} */
export const essentials = [
  ["games", "define", "Describe your game: its state, inputs and rules"],
  ["games", "refuse", "Reject a player's action, with a reason"],
  ["games", "Random", "Roll the same dice on every node"],
  ["games", "SecretRandom", "Shuffle cards that players cannot predict"],
  ["scene", "defineScene", "Draw your game in the built-in page"],
  ["client", "host", "Run the game in browser tabs, without a server"],
  ["client", "connect", "Connect your own app to a node"],
  ["client", "Room", "Read the view, and send inputs and actions"],
  ["react", "useRoom", "Connect a React component"],
  ["react", "useView", "Render a part of the view"],
  ["react", "useAction", "Send an action, and show why it was refused"],
  ["vite", "hostless", "Run nodes from Vite's dev server"]
]
