/** Accepts each number once, in any order, as long as it is fewer than `size` behind the highest. Numbers start at 1. */
export class ReplayWindow {
  private highest = 0
  /** The accepted numbers within the window, each at its remainder. */
  private readonly accepted: Float64Array

  constructor(size: number) {
    this.accepted = new Float64Array(size)
  }

  accept(number: number): boolean {
    const { accepted } = this
    if (number <= this.highest - accepted.length || accepted[number % accepted.length] === number) return false
    accepted[number % accepted.length] = number
    this.highest = Math.max(this.highest, number)
    return true
  }
}
