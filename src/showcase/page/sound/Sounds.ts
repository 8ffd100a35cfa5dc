/**
 * Synthesised sound effects, so there are no audio files to load. Browsers keep them silent until the first user
 * gesture.
 */
import type { SceneSound, SoundName } from "../../../browser/scene/Scene.ts"

/** Plays a note of `frequency` hertz for `ms` at volume `loud`, starting after `afterMs`. */
type PlayNote = (frequency: number, ms: number, loud: number, afterMs: number) => void

const barMs = 4200

/** The chords Am, F, C and G, each from low to high. */
const chords: ReadonlyArray<ReadonlyArray<number>> = [
  [110, 164.8, 220, 261.6],
  [87.3, 174.6, 220, 261.6],
  [130.8, 164.8, 196, 261.6],
  [98, 146.8, 196, 246.9]
]

/** The high notes: on which eighth of the bar each plays, and which chord note it raises by an octave. */
const rings: ReadonlyArray<readonly [eighth: number, note: number]> = [[1, 2], [3, 3], [4, 1], [6, 2]]

/** Quiet background music: a loop of four slow chords with occasional high notes. */
class Music {
  private timer: ReturnType<typeof setInterval> | undefined
  private bar = 0

  constructor(private readonly note: PlayNote) {}

  turn(on: boolean): void {
    if (on === (this.timer !== undefined)) return
    clearInterval(this.timer)
    this.timer = on ? setInterval(() => this.play(), barMs) : undefined
    if (on) this.play()
  }

  private play(): void {
    const chord = chords[this.bar % chords.length]!
    for (const frequency of chord) this.note(frequency, barMs * 1.15, 0.05, 0)
    // Every other bar has only the chord.
    for (const [eighth, note] of this.bar % 2 === 0 ? rings : []) {
      this.note(chord[note]! * 2, 900, 0.04, (eighth * barMs) / 8)
    }
    this.bar++
  }
}

/** A sound effect: a sequence of frequencies in hertz, each `noteMs` long, at volume `loud`. */
interface Voice {
  readonly wave: OscillatorType
  readonly notes: ReadonlyArray<number>
  readonly noteMs: number
  readonly loud: number
  /** How long to vibrate, on devices that can. */
  readonly feltMs?: number
}

const voices: { readonly [sound in SoundName]: Voice } = {
  pickUp: { wave: "triangle", notes: [659.3, 987.8], noteMs: 70, loud: 0.5 },
  otherPickUp: { wave: "sine", notes: [392], noteMs: 60, loud: 0.16 },
  hit: { wave: "triangle", notes: [392, 523.3], noteMs: 34, loud: 0.6, feltMs: 25 },
  otherHit: { wave: "triangle", notes: [329.6], noteMs: 48, loud: 0.4 },
  bounce: { wave: "sine", notes: [196], noteMs: 40, loud: 0.32 },
  point: { wave: "triangle", notes: [659.3, 880, 1318.5], noteMs: 80, loud: 0.45 },
  pointLost: { wave: "sine", notes: [293.7, 220], noteMs: 130, loud: 0.4, feltMs: 90 },
  count: { wave: "sine", notes: [392], noteMs: 50, loud: 0.14 },
  go: { wave: "sine", notes: [784], noteMs: 80, loud: 0.18 },
  roundWon: { wave: "triangle", notes: [523.3, 659.3, 784, 1046.5], noteMs: 110, loud: 0.5 },
  roundLost: { wave: "sine", notes: [523.3, 440, 349.2], noteMs: 130, loud: 0.3 },
  hostChange: { wave: "sine", notes: [293.7, 440, 587.3], noteMs: 140, loud: 0.3 },
  join: { wave: "sine", notes: [440, 587.3], noteMs: 70, loud: 0.2 },
  leave: { wave: "sine", notes: [440, 330], noteMs: 80, loud: 0.2 },
  launch: { wave: "triangle", notes: [196, 277.2, 392], noteMs: 44, loud: 0.32 },
  impact: { wave: "square", notes: [98, 61.7], noteMs: 70, loud: 0.3 },
  fall: { wave: "sawtooth", notes: [116.5, 98, 73.4, 55, 41.2], noteMs: 130, loud: 0.24 },
  victory: { wave: "triangle", notes: [392, 523.3, 659.3, 784, 659.3, 1046.5], noteMs: 140, loud: 0.42 }
}

export class Sounds implements SceneSound {
  private readonly tune = new Music((frequency, ms, loud, afterMs) => this.note("sine", frequency, ms, loud, afterMs))
  private context: AudioContext | null = null
  private volume: GainNode | null = null

  constructor(private muted: boolean) {
    // Browsers count a mouse press, but a finger's release, as a user gesture.
    for (const gesture of ["pointerdown", "pointerup", "keydown"]) addEventListener(gesture, this.wake)
    document.addEventListener("visibilitychange", this.resume)
  }

  mute(muted: boolean): void {
    this.muted = muted
  }

  play(sound: SoundName, pitch = 1): void {
    const { feltMs, loud, noteMs, notes, wave } = voices[sound]
    // Not every browser can vibrate, and those that can require a user gesture first.
    if (feltMs !== undefined && !this.muted && this.context !== null) navigator.vibrate?.(feltMs)
    for (const [index, note] of notes.entries()) this.note(wave, note * pitch, noteMs * 1.8, loud, index * noteMs)
  }

  music(on: boolean): void {
    this.tune.turn(on)
  }

  tone(frequency: number, ms: number): void {
    this.note("sine", frequency, ms, 0.3, 0)
  }

  private note(wave: OscillatorType, frequency: number, ms: number, loud: number, afterMs: number): void {
    const { context, volume } = this
    if (this.muted || context === null || volume === null || context.state !== "running") return
    const start = context.currentTime + afterMs / 1000
    const end = start + ms / 1000
    const oscillator = context.createOscillator()
    const gain = context.createGain()
    oscillator.type = wave
    oscillator.frequency.value = frequency
    gain.gain.setValueAtTime(0, start)
    // Long notes fade in slowly.
    gain.gain.linearRampToValueAtTime(loud, start + (ms > 1000 ? 0.3 : 0.008))
    gain.gain.exponentialRampToValueAtTime(0.001, end)
    oscillator.connect(gain).connect(volume)
    oscillator.start(start)
    oscillator.stop(end)
  }

  private readonly wake = (): void => {
    if (this.context === null && typeof AudioContext !== "undefined") {
      this.context = new AudioContext()
      this.context.addEventListener("statechange", this.resume)
      this.volume = this.context.createGain()
      this.volume.gain.value = 0.25
      this.volume.connect(this.context.destination)
    }
    this.resume()
  }

  /** A call, the lock screen or another app can suspend audio, and not all browsers resume it automatically. */
  private readonly resume = (): void => {
    const { context } = this
    if (context === null || context.state === "running" || context.state === "closed") return
    // If this fails, the next gesture retries.
    context.resume().catch(() => {})
  }
}
