/** Compares reigns, without their schemas. */

interface Reign {
  readonly epoch: number
  readonly host: string
}

export const equals = (a: Reign | null, b: Reign | null): boolean =>
  a === b || (a !== null && b !== null && a.epoch === b.epoch && a.host === b.host)
