/**
 * Runs before a site's modules have loaded, and also where they cannot: browsers load no modules into a page that was opened
 * as a file.
 */
{
  // A founder needs the engine at once. A guest's Worker loads it later.
  const engine = /h1-/i.test(location.href) ? null : document.currentScript?.dataset["engine"]
  for (const href of engine ? JSON.parse(engine) : []) {
    document.head.append(
      Object.assign(document.createElement("link"), { rel: "modulepreload", fetchPriority: "low", href })
    )
  }
  const show = (/** @type {string} */ text) => {
    const note = document.createElement("p")
    note.id = "hostless-loading"
    note.textContent = text
    note.style.cssText = "position:fixed;inset:40vh 24px auto;text-align:center;font:16px/1.5 system-ui,sans-serif"
    return document.body.appendChild(note)
  }
  const isBlank = () =>
    document.body.childElementCount === 0 ||
    Array.from(document.body.children).every((child) =>
      child.id === "hostless-loading" || child.matches("script, noscript, div:empty, main:empty")
    )
  const begin = () => {
    if (location.protocol === "file:") {
      document.body.replaceChildren()
      show(
        "This game cannot run from a file. Run “npx hostless meet” with this folder, or upload the folder to a web server."
      )
    } else if (isBlank()) {
      const note = show("Loading the game…")
      // Module scripts have run by then.
      document.addEventListener("DOMContentLoaded", () => note.remove())
    }
  }
  if (document.readyState === "loading") document.addEventListener("readystatechange", begin, { once: true })
  else if (location.protocol === "file:") begin()
  else if (
    performance.getEntriesByType("navigation").every((entry) => entry.toJSON().domContentLoadedEventStart === 0)
  ) begin()
}
