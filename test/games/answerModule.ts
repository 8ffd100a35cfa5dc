/** The bytes of a WebAssembly module whose function `f` returns 42. */
export const answerModule: ReadonlyArray<number> = [
  [0, 97, 115, 109, 1, 0, 0, 0],
  [1, 5, 1, 96, 0, 1, 127],
  [3, 2, 1, 0],
  [7, 5, 1, 1, 102, 0, 0],
  [10, 6, 1, 4, 0, 65, 42, 11]
].flat()
