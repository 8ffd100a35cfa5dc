/** The names that a game developer needs, in the order of need. The API reference starts with them. */

/** @type {ReadonlyArray<readonly [entry: string, name: string, purpose: string]>} */
export const essentials = [
  ["games", "game", "Describe your game: its state and rules"],
  ["games", "move", "Give a move a schema for its argument"],
  ["games", "Context", "Read the players and the time, roll dice and set timers in a rule"],
  ["testkit", "testRoom", "Test the rules without a node"],
  ["client", "host", "Run the game in browser tabs, without a server"],
  ["client", "connect", "Connect your own app to a node"],
  ["client", "Room", "Read the view, and send inputs and actions"],
  ["react", "useRoom", "Connect a React component"],
  ["react", "useView", "Render a part of the view"],
  ["react", "useMoves", "Make a move, and show why it was refused"],
  ["server", "defineServer", "Sign players in, and receive results"],
  ["vite", "hostless", "Run nodes from Vite's dev server"]
]
