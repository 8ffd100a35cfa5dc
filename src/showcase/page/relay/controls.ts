/** The demo's settings form. */
import { type Method, methods } from "../../../core/client/smoothing/RemoteObject.ts"

export interface Settings {
  method: Method
  ghost: boolean
  updatesPerSecond: number
  lagMs: number
  jitterMs: number
  /** The length of the periodic lag spikes. */
  spikeMs: number
  lossPercent: number
}

const sliders = [
  { name: "updatesPerSecond", says: "updates", unit: "/s", min: 1, max: 30, step: 1 },
  { name: "lagMs", says: "lag", unit: " ms", min: 0, max: 500, step: 10 },
  { name: "jitterMs", says: "jitter", unit: " ms", min: 0, max: 300, step: 10 },
  { name: "spikeMs", says: "spikes", unit: " ms", min: 0, max: 1_000, step: 50 },
  { name: "lossPercent", says: "loss", unit: " %", min: 0, max: 50, step: 1 }
] as const

const element = <K extends keyof HTMLElementTagNameMap>(
  name: K,
  properties: Partial<HTMLElementTagNameMap[K]>,
  ...children: ReadonlyArray<Node | string>
): HTMLElementTagNameMap[K] => {
  const made = Object.assign(document.createElement(name), properties)
  made.append(...children)
  return made
}

/** Fills the form, and calls `changed` whenever a setting changes. */
export const make = (form: HTMLFormElement, settings: Settings, changed: () => void): void => {
  const choice = methods.map((method) => {
    const input = element("input", {
      type: "radio",
      name: "method",
      value: method,
      checked: method === settings.method
    })
    input.addEventListener("change", () => {
      settings.method = method
      changed()
    })
    return element("label", {}, input, element("span", {}, method))
  })
  const ghost = element("input", { type: "checkbox", name: "ghost", checked: settings.ghost })
  ghost.addEventListener("change", () => {
    settings.ghost = ghost.checked
  })
  const ranges = sliders.map(({ max, min, name, says, step, unit }) => {
    const input = element("input", { type: "range", name, min: `${min}`, max: `${max}`, step: `${step}` })
    input.value = String(settings[name])
    const output = element("output", {}, `${settings[name]}${unit}`)
    input.addEventListener("input", () => {
      settings[name] = Number(input.value)
      output.textContent = `${settings[name]}${unit}`
      changed()
    })
    return element("label", {}, says, output, input)
  })
  form.append(
    element(
      "fieldset",
      { ariaLabel: "Smoothing" },
      ...choice,
      element("label", {}, ghost, element("span", {}, "ghost"))
    ),
    ...ranges
  )
  form.addEventListener("submit", (event) => event.preventDefault())
}
