/** How the start screen and the built-in page describe a saved match, in the browser's language. */
import { inLanguage } from "../../core/data/text/Language.ts"
import type { SavedMatch } from "../client/index.ts"

const namesMax = 4

const listed = (names: ReadonlyArray<string>, locale: string, more: string): string =>
  new Intl.ListFormat(locale).format(
    names.length <= namesMax ? names : [...names.slice(0, namesMax - 1), `${names.length - namesMax + 1} ${more}`]
  )

const en = {
  locale: "en-GB",
  more: "others",
  title: (names: string): string => names ? `Continue with ${names}` : "Continue your game",
  as: (name: string): string => `You are ${name}`,
  open: "Open in another tab",
  forget: "Forget",
  keep: "Keep",
  question: (names: string): string => `Forget this game${names && ` with ${names}`}? You will lose your seat.`,
  closeFirst: "This game is open in another tab. Close that tab first."
}

const de: typeof en = {
  locale: "de",
  more: "weiteren",
  title: (names) => names ? `Mit ${names} weiterspielen` : "Dein Spiel fortsetzen",
  as: (name) => `Du bist ${name}`,
  open: "In einem anderen Tab geöffnet",
  forget: "Entfernen",
  keep: "Behalten",
  question: (names) => `Dieses Spiel${names && ` mit ${names}`} entfernen? Du verlierst deinen Platz.`,
  closeFirst: "Dieses Spiel ist in einem anderen Tab geöffnet. Schließe ihn zuerst."
}

const es: typeof en = {
  locale: "es",
  more: "más",
  title: (names) => names ? `Continuar con ${names}` : "Continuar tu partida",
  as: (name) => `Eres ${name}`,
  open: "Abierta en otra pestaña",
  forget: "Olvidar",
  keep: "Conservar",
  question: (names) => `¿Olvidar esta partida${names && ` con ${names}`}? Perderás tu puesto.`,
  closeFirst: "Esta partida está abierta en otra pestaña. Ciérrala primero."
}

type Description = Readonly<Record<"title" | "detail" | "question" | "forget" | "keep" | "closeFirst", string>>

export const describeSaved = ({ isOpen, name, others, playedAtMs }: SavedMatch): Description => {
  const words = inLanguage({ en, de, es }, navigator.languages)
  const names = listed(others, words.locale, words.more)
  const when = isOpen
    ? words.open
    : new Date(playedAtMs).toLocaleString(words.locale, {
      day: "numeric",
      month: "short",
      hour: "numeric",
      minute: "2-digit"
    })
  const detail = name === null ? when : `${words.as(name)} · ${when}`
  return { ...words, title: words.title(names), detail, question: words.question(names) }
}
