/** Downloads content as a file. */
export const download = (name: string, content: string | Uint8Array): void => {
  const href = URL.createObjectURL(new Blob([content as BlobPart]))
  Object.assign(document.createElement("a"), { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), 60_000)
}
