/** How much of the archive to keep. The oldest files are removed first. The write-ahead log does not count. */
export type Keep = { readonly bytes: number } | { readonly days: number }

export const usualKeep = { bytes: 256e6 }
