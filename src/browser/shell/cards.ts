/** The shell's screens for the progress of joining, and for whatever keeps a player from playing. */
import type { Explanation } from "../../core/diagnosis/Explain.ts"
import type { Majority } from "../../core/tab/Joining.ts"
import type { Reload } from "../client/reloadForUpdate.ts"
import { absenceWords } from "../client/tab/AbsenceWords.ts"
import * as Link from "../client/tab/Link.ts"
import type { NodeInTab } from "../client/tab/NodeInTab.ts"
import { browserPage } from "../client/tab/Page.ts"
import type { Absence, OtherMatch, TabStatus, Waiting } from "../client/tab/TabStatus.ts"
import { notes } from "./connections.ts"
import { actions, button, type Child, element, text } from "./elements.ts"
import type { Card } from "./Overlay.ts"
import { listed, words } from "./words.ts"

export const startNew = (className: string, label: string = words.startNew): HTMLElement =>
  button(className, label, () => {
    history.pushState(null, "", Link.forget(browserPage()))
    location.reload()
  })

export const reload = (className: string): HTMLElement => button(className, words.reload, () => location.reload())

type Step = keyof typeof words.steps

export const progress = (
  current: Step,
  hasRelay: boolean,
  { arrival, inviter }: Pick<NodeInTab, "arrival" | "inviter">,
  bar: Child = false
): Card => {
  const steps = (Object.keys(words.steps) as Array<Step>).filter((step) => hasRelay || step !== "contacting")
  const rows = steps.map((step, at) => {
    const className = step === current ? "current" : at < steps.indexOf(current) ? "done" : ""
    const row = element("li", { className }, words.steps[step])
    if (step === current) row.setAttribute("aria-current", "step")
    return row
  })
  return {
    name: "joining",
    title: arrival === "joining" && inviter !== null ? words.invitedBy(inviter) : words[arrival],
    content: [element("ol", {}, ...rows), bar]
  }
}

/** `parts` are the field for the player's name and the list of the others who wait. */
export const waiting = ({ inviter, startWithout }: Waiting, hasRelay: boolean, parts: ReadonlyArray<Child>): Card => ({
  name: "nobody",
  title: words.waiting.title(inviter),
  content: [
    text(words.waiting.because(inviter), "trying"),
    !hasRelay && text(words.onlyHere, "note"),
    ...parts,
    actions(button("secondary", words.waiting.start, startWithout)),
    text(words.waiting.later, "quiet")
  ]
})

export const otherMatch = ({ join, players }: OtherMatch, stay: () => void): Card => ({
  name: "other-match",
  title: words.otherMatch.title,
  dismiss: stay,
  content: [
    text(words.otherMatch.because(listed(players.length === 0 ? [null] : players))),
    text(words.otherMatch.warning, "quiet"),
    actions(button("secondary", words.otherMatch.stay, stay), button("secondary", words.otherMatch.join, join))
  ]
})

export const updated = (outdated: NonNullable<TabStatus["outdated"]> | Reload): Card => ({
  name: "updated",
  title: words.updated.title,
  content: [
    text(words.updated[outdated], outdated === "there" ? "trying" : ""),
    actions(outdated === "there" ? startNew("secondary") : reload("primary"))
  ]
})

export const problem = (name: "no-relay" | "unreachable", diagnoses: ReadonlyArray<Explanation>): Card => {
  const [title, because] = words[name]
  const content = [
    ...diagnoses.length === 0 ? [text(because)] : notes(diagnoses),
    text(words.trying, "trying"),
    actions(startNew("secondary"))
  ]
  return { name, title, content }
}

export const noMajority = ({ needed, of, open }: Majority, recover: () => void): Card => {
  const [title, todo] = words["no-majority"]
  const advice = text(todo)
  const choices = actions()
  const ask = (isAsked: boolean): void => {
    advice.textContent = isAsked ? words.isItCertain : todo
    choices.replaceChildren(
      ...isAsked ? [button("primary", words.continueWithout, recover)] : [],
      button("secondary", isAsked ? words.wait : words.forGood, () => ask(!isAsked))
    )
    choices.querySelector<HTMLElement>(".secondary")?.focus()
  }
  ask(false)
  return { name: "no-majority", title, content: [open > 0 && text(words.majority(open, needed, of)), advice, choices] }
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
  return {
    name,
    title,
    content: [
      text(because),
      name !== "unsupported" && actions(startNew("secondary"), name === "refused" && reload("secondary"))
    ]
  }
}

export const stopped = (failure: string): Card => ({
  name: "stopped",
  title: words.stopped,
  content: [
    text(failure, "note"),
    actions(startNew("secondary"), reload("primary"))
  ]
})
