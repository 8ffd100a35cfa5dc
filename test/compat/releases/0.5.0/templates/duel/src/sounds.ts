/** Synthesises the sounds, so the game needs no audio files. */
import type { Event } from "../schemas.ts"

/** A tone, or filtered noise, that glides between two pitches while it fades. */
type Voice = readonly [wave: OscillatorType | "noise", fromHz: number, toHz: number, seconds: number, volume: number]

const sounds: Record<Event["type"], ReadonlyArray<Voice>> = {
  jump: [["sine", 220, 480, 0.14, 0.15]],
  land: [["sine", 120, 50, 0.1, 0.25]],
  quick: [["noise", 1200, 3200, 0.1, 0.25]],
  heavy: [["noise", 250, 1500, 0.45, 0.35]],
  hit: [["noise", 2200, 500, 0.1, 0.6], ["triangle", 240, 80, 0.12, 0.5]],
  smash: [["noise", 1500, 150, 0.28, 0.8], ["sine", 160, 40, 0.3, 0.8]],
  block: [["square", 330, 240, 0.06, 0.12], ["noise", 3500, 2500, 0.05, 0.3]],
  parry: [["triangle", 1320, 1300, 0.45, 0.25], ["sine", 1980, 1960, 0.6, 0.15]],
  break: [["sawtooth", 700, 90, 0.4, 0.2], ["noise", 5000, 900, 0.35, 0.5]],
  knockout: [["noise", 1200, 60, 0.9, 0.8], ["sine", 130, 28, 1.1, 0.9]]
}

/** Returns a function that plays an event's sound while `toggle` is checked. */
export const speaker = (toggle: HTMLInputElement) => {
  let audio: AudioContext | undefined
  let noise: AudioBuffer | undefined
  // Browsers allow sound only after the player has done something.
  for (const type of ["keydown", "pointerup"]) addEventListener(type, () => (audio ??= new AudioContext()).resume())

  const play = (context: AudioContext, [wave, fromHz, toHz, seconds, volume]: Voice) => {
    if (noise === undefined) {
      noise = context.createBuffer(1, context.sampleRate, context.sampleRate)
      noise.getChannelData(0).set(Float32Array.from({ length: noise.length }, () => 2 * Math.random() - 1))
    }
    const source = wave === "noise"
      ? new AudioBufferSourceNode(context, { buffer: noise, loop: true })
      : new OscillatorNode(context, { type: wave })
    const pitched = source instanceof OscillatorNode ? source : new BiquadFilterNode(context, { type: "bandpass" })
    const fader = new GainNode(context)
    const [now, end] = [context.currentTime, context.currentTime + seconds]
    pitched.frequency.setValueAtTime(fromHz, now).exponentialRampToValueAtTime(toHz, end)
    fader.gain.setValueAtTime(volume / 2, now).exponentialRampToValueAtTime(0.005, end)
    if (pitched !== source) source.connect(pitched)
    pitched.connect(fader).connect(context.destination)
    source.start()
    source.stop(end)
  }

  return ({ type }: Event) => {
    if (toggle.checked && audio?.state === "running") { for (const voice of sounds[type]) play(audio, voice) }
  }
}
