/** The pause before a retry, for code that runs outside Effect. Effects use `Schedule.exponential`. */

/** The first pause, and the longest. */
export interface Backoff {
  readonly firstMs: number
  readonly maxMs: number
}

/** The pause doubles with each earlier attempt. */
export const backoffMs = ({ firstMs, maxMs }: Backoff, attempts: number): number =>
  Math.min(firstMs * 2 ** attempts, maxMs)
