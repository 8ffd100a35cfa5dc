/** Ticks per second, or 0 for a game in which nothing happens. The benchmark writes its own copy of this file. */
export const rate = Number(60)
