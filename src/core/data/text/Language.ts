/** Picks the text for the first supported language in `preferred`, or else English. Tags look like `de` or `de-AT`. */
export const inLanguage = <A>(
  languages: { readonly en: A; readonly [language: string]: A },
  preferred: ReadonlyArray<string>
): A => {
  const found = preferred.map((tag) => tag.toLowerCase().split("-")[0]!).find((one) => Object.hasOwn(languages, one))
  return languages[found ?? "en"]!
}

/** The same for text that is downloaded on demand. English stands in for a language that fails to load. */
export const loadLanguage = <A>(
  english: A,
  others: Readonly<Record<string, () => Promise<A>>>,
  preferred: ReadonlyArray<string>
): Promise<A> => inLanguage({ ...others, en: async () => english }, preferred)().catch(() => english)
