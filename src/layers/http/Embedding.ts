/** The sites that may show a page in a frame. */

/**
 * A site as a source for `frame-ancestors`: its origin, whose host may start with `*.` for all subdomains. Null if the
 * text names no site, or one that a policy cannot express, such as an IPv6 address.
 */
export const ancestorOf = (site: string): string | null => {
  const text = site.trim()
  if (!/^https?:\/\/[^\s,;]+$/i.test(text) || !URL.canParse(text)) return null
  const { hostname, origin, password, username } = new URL(text)
  return username + password === "" && /^(?:\*\.[a-z\d-]+\.)?[a-z\d-]+(?:\.[a-z\d-]+)*\.?$/.test(hostname)
    ? origin
    : null
}

/** Why the sites cannot be used, or null. `option` is the name under which they were given. */
export const problemOf = (option: string, sites: ReadonlyArray<string>): string | null => {
  const wrong = sites.find((site) => ancestorOf(site) === null)
  return wrong === undefined
    ? null
    : `${option} takes a site, such as https://portal.example or https://*.portal.example, not ${
      JSON.stringify(wrong.slice(0, 60))
    }.`
}

/** The directive of a content security policy that lets the page's own origin and these sites embed it. */
export const directiveOf = (sites: ReadonlyArray<string>): string =>
  ["frame-ancestors 'self'", ...new Set(sites.flatMap((site) => ancestorOf(site) ?? []))].join(" ")
