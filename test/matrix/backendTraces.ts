/** Whether the bytes contain the text at any bit, as packed events may, and in either order of bits. */
export const contains = (bytes: Uint8Array, text: string): boolean =>
  [0, 1, 2, 3, 4, 5, 6, 7].some((by) =>
    Buffer.from(bytes.map((byte, at) => byte >> by | bytes[at + 1]! << 8 - by)).includes(text) ||
    Buffer.from(bytes.map((byte, at) => byte << by | bytes[at + 1]! >> 8 - by)).includes(text)
  )
