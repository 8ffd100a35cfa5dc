/** Search in the browser, in an index that is built with the site. */

/** @param {string} page */
const partOf = (page) => page.startsWith("api/") ? "API" : page.startsWith("tutorial/") ? "Course" : "Guide"

/** @type {import("vitepress").DefaultTheme.LocalSearchOptions} */
export const search = {
  // A hit is shown with the headings above it, so the first heading names the section of the site.
  _render: (source, env, md) =>
    env.relativePath === "index.md" ? "" : md.render(source, { ...env, isForSearch: true })
      .replace(/<h1[^>]*>/, `$&${partOf(env.relativePath)} · `),
  miniSearch: {
    searchOptions: {
      // One edit in a word of 4 to 11 letters. With two, "fensing" would find "sending" and "finding".
      fuzzy: 0.13,
      // Swapped letters count as two edits, so each swap is looked up too. This function is sent to the browser as text.
      processTerm: (term) => {
        const word = term.toLowerCase()
        const swaps = Array.from(
          { length: word.length < 6 ? 0 : word.length - 1 },
          (_, at) => word.slice(0, at) + word[at + 1] + word[at] + word.slice(at + 2)
        )
        return [...new Set([word, ...swaps])]
      },
      // The guide's sections are long, and would always rank below a docstring of one line.
      boostDocument: (id) => id.includes("/guide/") ? 2 : 1,
      // Ignore parent headings, or one chapter's title would fill the results.
      fields: ["title", "text"],
      weights: { fuzzy: 0.1, prefix: 0.4 }
    }
  }
}
