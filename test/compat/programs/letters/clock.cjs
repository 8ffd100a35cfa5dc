/** Preloaded into a process, this moves its calendar by GOLDEN_CLOCK_OFFSET_MS. */
const realNow = Date.now
const offsetMs = Number(process.env["GOLDEN_CLOCK_OFFSET_MS"])

Date.now = () => realNow() + offsetMs
globalThis.Date = new Proxy(Date, {
  construct: (target, args, subclass) => Reflect.construct(target, args.length === 0 ? [Date.now()] : args, subclass)
})
