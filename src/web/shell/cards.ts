/** The shell's screens. */
import { absenceWords } from "../../client/tab/AbsenceWords.ts"
import type { Absence } from "../../client/tab/NodeInTab.ts"
import type { Explanation } from "../../core/diagnosis/Explain.ts"
import type { Majority } from "../../core/tab/Joining.ts"
import { type Connections, notes } from "./connections.ts"
import { button, type Card, type Child, element } from "./Overlay.ts"
import { words } from "./words.ts"

const text = (content: string, className = ""): HTMLElement => element("p", { className }, content)
const actions = (...buttons: ReadonlyArray<Child>): HTMLElement => element("div", { className: "actions" }, ...buttons)

const startNew = (className: string): HTMLElement =>
  button(className, words.startNew, () => {
    history.pushState(null, "", location.href.split("#")[0])
    location.reload()
  })

export const start = (game: string, hasRelay: boolean, begin: () => void): Card => ({
  name: "start",
  title: game,
  content: [
    text(words.about),
    !hasRelay && text(words.onlyHere, "note"),
    actions(button("primary", words.start, begin)),
    text(words.haveLink, "quiet")
  ]
})

const qrCode = (link: string): HTMLElement => {
  const image = element("img", { alt: words.code, width: 220, height: 220 })
  void import("qrcode").then(async ({ default: qr }) => {
    const svg = await qr.toString(link, { type: "svg", margin: 2, errorCorrectionLevel: "M" })
    image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`
  }).catch(() => image.remove())
  return image
}

export const invitation = (
  link: string,
  hasRelay: boolean,
  isSaved: boolean,
  { peers, problems }: Connections,
  dismiss: () => void
): Card => {
  const isShareable = hasRelay && !/^(?:localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)
  const field = element("input", { readOnly: true, value: link })
  field.setAttribute("aria-label", words.link)
  const copy = (pressed: HTMLElement): void => {
    field.select()
    // `navigator.clipboard` is only available over HTTPS.
    if (document.execCommand("copy")) pressed.textContent = words.copied
  }
  return {
    name: "invitation",
    title: words.inviteTitle,
    dismiss,
    content: [
      problems,
      isShareable ? text(words.share) : text(hasRelay ? words.onlyThisComputer : words.onlyHere, "note"),
      isShareable && qrCode(link),
      element("div", { className: "link" }, field, button("secondary", words.copy, copy)),
      !isSaved && text(words.notSaved, "note"),
      peers,
      actions(
        isShareable
          ? "share" in navigator &&
            button("secondary", words.send, () => navigator.share({ url: link }).catch(() => {}))
          : button("secondary", words.openWindow, () => open(link, "_blank", "noopener,width=900,height=700")),
        button("primary", words.continue, dismiss)
      )
    ]
  }
}

export type Step = keyof typeof words.steps

export const isStep = (stage: string): stage is Step => Object.hasOwn(words.steps, stage)

export const progress = (current: Step, hasRelay: boolean): Card => {
  const steps = (Object.keys(words.steps) as Array<Step>).filter((step) => hasRelay || step !== "contacting")
  const rows = steps.map((step, at) => {
    const className = step === current ? "current" : at < steps.indexOf(current) ? "done" : ""
    const row = element("li", { className }, words.steps[step])
    if (step === current) row.setAttribute("aria-current", "step")
    return row
  })
  return { name: "joining", title: words.joining, content: [element("ol", {}, ...rows)] }
}

export const problem = (
  name: "nobody" | "no-relay" | "unreachable",
  hasRelay: boolean,
  diagnoses: ReadonlyArray<Explanation>
): Card => {
  const [title, because] = words[name]
  const content = [
    ...diagnoses.length === 0 ? [text(because)] : notes(diagnoses),
    name === "nobody" && !hasRelay && text(words.onlyHere, "note"),
    text(words.trying, "trying"),
    actions(startNew("secondary"))
  ]
  return { name, title, content }
}

export const noMajority = ({ needed, of, open }: Majority, recover: () => void): Card => {
  const [title, todo] = words["no-majority"]
  const [advice, choices] = [text(todo), actions()]
  const ask = (isAsked: boolean): void => {
    advice.textContent = isAsked ? words.isItCertain : todo
    choices.replaceChildren(
      ...isAsked ? [button("primary", words.goOnWithout, recover)] : [],
      button("secondary", isAsked ? words.wait : words.forGood, () => ask(!isAsked))
    )
    choices.querySelector<HTMLElement>(".secondary")?.focus()
  }
  ask(false)
  return { name: "no-majority", title, content: [text(words.majority(open, needed, of)), advice, choices] }
}

export const absent = ({ continueWithout, names }: Absence): Card => {
  const { because, continue: label, title, warning } = absenceWords(names)
  return {
    name: "absent",
    title,
    content: [text(because), text(warning, "quiet"), actions(button("secondary", label, continueWithout))]
  }
}

export const unusable = (name: "invalid" | "refused" | "unsupported"): Card => {
  const [title, because] = words[name]
  return { name, title, content: [text(because), name !== "unsupported" && actions(startNew("secondary"))] }
}

export const stopped = (failure: string): Card => ({
  name: "stopped",
  title: words.stopped,
  content: [
    text(failure, "note"),
    actions(startNew("secondary"), button("primary", words.reload, () => location.reload()))
  ]
})
