/** GitHub-style Markdown, with diagrams and the lab's scenarios. */

/** @typedef {import("vitepress").MarkdownRenderer} Renderer */

/** @param {Renderer} md @param {string} base */
const fences = (md, base) => {
  const { fence } = md.renderer.rules
  md.renderer.rules.fence = (tokens, at, options, env, self) => {
    const { content, info } = tokens[at]
    if (env.isForSearch) return `<pre>${md.utils.escapeHtml(content)}</pre>`
    if (info === "mermaid") return `<Diagram source="${encodeURIComponent(content)}" />`
    if (info === "scenario") tokens[at].info = "text"
    const block = fence?.(tokens, at, options, env, self) ?? ""
    if (info !== "scenario") return block
    // The router leaves a link with a target to the browser.
    const address = `${base}lab/index.html#scenario=${encodeURIComponent(content)}`
    return `${block}<p><a class="lab-button" target="_self" href="${address}">Open in the lab</a></p>`
  }
}

/** Links to source files must bypass the router. @param {Renderer} md @param {string} base */
const sourceLinks = (md, base) => {
  const { link_open: open } = md.renderer.rules
  md.renderer.rules.link_open = (tokens, at, ...rest) => {
    const address = tokens[at].attrGet("href")
    return address?.startsWith("/source/")
      ? `<a target="_self" href="${base}${address.slice(1)}">`
      : open?.(tokens, at, ...rest) ?? ""
  }
}

/** Vue would evaluate text in double braces. @param {Renderer} md */
const plainBraces = (md) => {
  for (const name of ["text", "code_inline", "code_block"]) {
    const rule = md.renderer.rules[name]
    md.renderer.rules[name] = (...args) => rule?.(...args).replaceAll("{{", "&#123;&#123;") ?? ""
  }
}

/** @param {string} base @returns {import("vitepress").MarkdownOptions} */
export const markdown = (base) => ({
  theme: { light: "github-light-high-contrast", dark: "github-dark-default" },
  attrs: { disable: true },
  // Match GitHub's anchors, so that links work in both places.
  anchor: { slugify: (title) => title.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-") },
  config: (md) => {
    fences(md, base)
    sourceLinks(md, base)
    plainBraces(md)
  }
})
