/** The question to a player who has returned before the others, in the browser's language. */
import { inLanguage } from "../../../core/data/text/Language.ts"
import type { Absence } from "./TabStatus.ts"

const english = {
  locale: "en-GB",
  somebody: "another player",
  title: (names: string) => `Waiting for ${names}`,
  because: "The game went on after you left. It resumes as soon as the player who left last opens the link again.",
  warning: "You can continue from where you left instead. If the others return, either their play or yours is undone.",
  continue: "Continue without them"
}

const german: typeof english = {
  locale: "de-DE",
  somebody: "eine weitere Person",
  title: (names) => `Warten auf ${names}`,
  because:
    "Das Spiel lief ohne dich weiter. Es wird fortgesetzt, sobald die Person, die zuletzt gegangen ist, den Link öffnet.",
  warning:
    "Du kannst auch mit deinem Spielstand weitermachen. Kommen die anderen zurück, gehen ihre Züge oder deine verloren.",
  continue: "Ohne sie weiterspielen"
}

const spanish: typeof english = {
  locale: "es-ES",
  somebody: "otro jugador",
  title: (names) => `Esperando a ${names}`,
  because: "La partida siguió sin ti. Se reanudará cuando la última persona en salir vuelva a abrir el enlace.",
  warning: "También puedes continuar donde lo dejaste. Si los demás vuelven, se desharán sus jugadas o las tuyas.",
  continue: "Continuar sin ellos"
}

export const absenceWords = (names: Absence["names"]) => {
  const { locale, somebody, title, ...rest } = inLanguage({ en: english, de: german, es: spanish }, navigator.languages)
  const known = [...names.filter((name) => name !== null), ...names.includes(null) ? [somebody] : []]
  return { ...rest, title: title(new Intl.ListFormat(locale).format(known)) }
}
