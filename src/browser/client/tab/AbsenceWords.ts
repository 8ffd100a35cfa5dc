/** The question to a player whose tab cannot continue by itself, in the browser's language. */
import { inLanguage } from "../../../core/data/text/Language.ts"
import type { Absence } from "./TabStatus.ts"

const english = {
  locale: "en-GB",
  somebody: "another player",
  title: (names: string) => `Waiting for ${names}`,
  because: "The game is paused, and resumes as soon as you are all connected again.",
  warning:
    "If you continue without them, they can miss turns or lose their seats. If they play or have played without you, either their play or yours may be undone later.",
  continue: "Continue without them"
}

const german: typeof english = {
  locale: "de-DE",
  somebody: "eine weitere Person",
  title: (names) => `Warten auf ${names}`,
  because: "Das Spiel ist pausiert und geht weiter, sobald ihr alle wieder verbunden seid.",
  warning:
    "Wenn du ohne sie weiterspielst, können sie Züge verpassen oder ihren Platz verlieren. Falls sie ohne dich spielen oder gespielt haben, können später ihre Züge oder deine verloren gehen.",
  continue: "Ohne sie weiterspielen"
}

const spanish: typeof english = {
  locale: "es-ES",
  somebody: "otro jugador",
  title: (names) => `Esperando a ${names}`,
  because: "La partida está en pausa y se reanudará en cuanto todos volváis a conectaros.",
  warning:
    "Si continúas sin ellos, pueden perder turnos o su plaza. Si juegan o han jugado sin ti, después pueden deshacerse sus jugadas o las tuyas.",
  continue: "Continuar sin ellos"
}

export const absenceWords = (names: Absence["names"]) => {
  const { locale, somebody, title, ...rest } = inLanguage({ en: english, de: german, es: spanish }, navigator.languages)
  const known = [...names.filter((name) => name !== null), ...names.includes(null) ? [somebody] : []]
  return { ...rest, title: title(new Intl.ListFormat(locale).format(known)) }
}
