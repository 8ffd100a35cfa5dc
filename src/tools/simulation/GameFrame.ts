/** Finds the game's own line in a stack trace, whose top is in hostless if a call of `ctx` has thrown. */

/** The directory of this copy of hostless. A linked one is not in node_modules. */
const root = /^file:\/\/\/(.*\/)(?:src|dist)\//.exec(import.meta.url)?.[1]
const libraries = [
  "/node_modules/",
  ...root === undefined ? [] : [root, decodeURI(root)].flatMap((path) => [`${path}src/`, `${path}dist/`])
]

const isLibrary = (frame: string): boolean => {
  const text = frame.replaceAll("\\", "/")
  const isBuiltInGame = text.includes("/showcase/games/")
  return /[ (]node:/.test(text) || (!isBuiltInGame && libraries.some((path) => text.includes(path)))
}

/** The first frame outside libraries, or else the first one. Null if the stack has none. */
export const gameFrameOf = (stack: string): string | null => {
  const frames = stack.match(/^ *at .*:\d+:\d+.*/gm) ?? []
  return (frames.find((frame) => !isLibrary(frame)) ?? frames[0])?.trim() ?? null
}

/** The message, followed by the game's line if the stack has one. */
export const withGameFrame = (message: string, stack: string): string => {
  const frame = gameFrameOf(stack)
  if (frame === null) return message
  return /(?:[?!…]|\.\.)$/.test(message) ? `${message} Thrown ${frame}` : `${message.replace(/\.$/, "")}, ${frame}`
}
