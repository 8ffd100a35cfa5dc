/** The site has no repository URL to link to, so it includes the source files that documents reference. */

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")

/** Plain HTML, with anchors such as #L12. @param {string} path @param {string} text */
export const sourcePage = (path, text) => {
  const lines = text.trimEnd().split("\n").map((line, at) => `<span id="L${at + 1}">${escaped(line)}</span>`)
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${path} | hostless</title>
<style>
  html { color-scheme: light dark; background: light-dark(#fbf6ea, #14121b); color: light-dark(#241f31, #f4ecdc) }
  body { margin: 24px; font: 14px/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
  pre { white-space: pre-wrap }
  :target { background: #f0a91b55 }
</style>
<main>
<a href="${"../".repeat(path.split("/").length)}index.html">hostless</a>
<h1>${path}</h1>
<pre>${lines.join("\n")}</pre>
</main>
</html>
`
}
