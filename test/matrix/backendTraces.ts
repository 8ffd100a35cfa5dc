/** Whether the bytes contain the text at any bit, as packed events may, and in either order of bits. */
export const contains = (bytes: Buffer, text: string): boolean => {
  const whole = Buffer.from(text)
  const rest = whole.subarray(1)
  return [0, 1, 2, 3, 4, 5, 6, 7].some((by) =>
    bytes.includes(rest.map((byte, at) => byte << by | whole[at]! >> 8 - by)) ||
    bytes.includes(rest.map((byte, at) => byte >> by | whole[at]! << 8 - by))
  )
}
