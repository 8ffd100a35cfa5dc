/** Exceptions in connection handlers become Node warnings instead of crashes (`src/layers/network/sockets/HandlerErrors.ts`). */
export const listenForFaults = (): { readonly told: ReadonlyArray<unknown>; readonly stop: () => void } => {
  const { emitWarning } = process
  const told: Array<unknown> = []
  process.emitWarning = ((warning: string, options?: { readonly detail?: string }) => {
    told.push(options?.detail ?? warning)
  }) as typeof emitWarning
  return { told, stop: () => void (process.emitWarning = emitWarning) }
}
