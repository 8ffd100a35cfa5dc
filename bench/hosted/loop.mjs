/** Ticks forever, and answers the benchmark (src/programs/measure/bench/hosted/Others.ts). */
export const serve = (port, hz, tick, rooms) => {
  const periodMs = 1_000 / hz
  const lateMs = []
  let due = performance.now()
  const next = (last) => {
    const now = performance.now()
    lateMs.push(Math.abs(now - last - periodMs))
    tick()
    due = Math.max(due + periodMs, now - 8 * periodMs)
    setTimeout(next, Math.max(0, due - performance.now()), now)
  }
  next(due)
  process.stdin.on("end", () => process.exit()).on("data", () => {
    console.log(
      JSON.stringify({ port, rooms: rooms?.size, lateMs: lateMs.splice(0), rssMb: process.memoryUsage.rss() / 1e6 })
    )
  })
}
