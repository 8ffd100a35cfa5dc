/** The question to a player whose tab cannot continue by itself, in the browser's language. */
import { inLanguage } from "../../../core/data/text/Language.ts"
import type { Absence } from "./TabStatus.ts"

const english = {
  locale: "en-GB",
  somebody: "another player",
  title: (names: string) => `Waiting for ${names}`,
  because: "They may have moves that you have not seen. The game resumes as soon as you are connected again.",
  warning:
    "If you continue without them, the latest moves may be lost. If they play on too, either their play or yours is undone later.",
  continue: "Continue without them"
}

const german: typeof english = {
  locale: "de-DE",
  somebody: "eine weitere Person",
  title: (names) => `Warten auf ${names}`,
  because: "Dort gibt es vielleicht Züge, die dir fehlen. Das Spiel geht weiter, sobald ihr wieder verbunden seid.",
  warning:
    "Wenn du ohne sie weiterspielst, können die letzten Züge verloren gehen. Spielen auch sie weiter, gehen später ihre Züge oder deine verloren.",
  continue: "Ohne sie weiterspielen"
}

const spanish: typeof english = {
  locale: "es-ES",
  somebody: "otro jugador",
  title: (names) => `Esperando a ${names}`,
  because: "Puede que tengan jugadas que no has visto. La partida se reanudará en cuanto volváis a conectaros.",
  warning:
    "Si continúas sin ellos, las últimas jugadas pueden perderse. Si ellos también siguen jugando, después se desharán sus jugadas o las tuyas.",
  continue: "Continuar sin ellos"
}

export const absenceWords = (names: Absence["names"]) => {
  const { locale, somebody, title, ...rest } = inLanguage({ en: english, de: german, es: spanish }, navigator.languages)
  const known = [...names.filter((name) => name !== null), ...names.includes(null) ? [somebody] : []]
  return { ...rest, title: title(new Intl.ListFormat(locale).format(known)) }
}
