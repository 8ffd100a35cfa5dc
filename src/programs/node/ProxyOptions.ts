/** The options for a page behind a proxy. A platform configures a container through variables, so most have one. */
import { type Command, Options } from "@effect/cli"
import { Config, Effect, Option } from "effect"
import { plainSpelling, tidy } from "../../core/data/text/Typed.ts"
import * as Proxies from "../../layers/http/Proxies.ts"
import { outsideOf } from "../../layers/network/sockets/RequestChecks.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"

const problemOf = (option: string, variable: string, what: string, text: string): string =>
  `--${option} (or ${variable}) takes ${what}, not ${JSON.stringify(text.slice(0, 60))}.`

/** A repeatable option that falls back to a comma-separated variable. */
const list = (
  option: string,
  variable: string,
  what: string,
  parse: (text: string) => string | null
): Options.Options<ReadonlyArray<string>> => {
  const fromVariable = Config.string(variable).pipe(
    Config.withDefault(""),
    Config.map((text) => text.split(",").map(tidy).filter(Boolean))
  )
  const read = (text: string): string | null => parse(text) ?? parse(plainSpelling(text))
  return OptionChecks.parsedOption(
    Options.mapEffect(
      Options.repeated(Options.text(option)),
      (given) =>
        given.length > 0 ? Effect.succeed(given.flatMap((one) => one.split(",").map(tidy))) : Effect.orDie(fromVariable)
    ),
    (texts) => texts.every((text) => read(text) !== null) ? texts.map((text) => read(text)!) : null,
    (texts) => problemOf(option, variable, what, texts.find((text) => read(text) === null)!)
  )
}

export const origin = list(
  "origin",
  "GAME_ORIGIN",
  "the URL of a page, such as https://game.example/pong/",
  (text) => outsideOf(text)?.href ?? null
).pipe(
  Options.withPseudoName("URL"),
  Options.withDescription(
    "the URL that players open when the page is behind a proxy; may use HTTPS and include a path; repeatable, and "
      + "links use the first (or GAME_ORIGIN, comma-separated)"
  )
)

export const trust = {
  trustProxy: Options.boolean("trust-proxy").pipe(
    Options.withDescription(
      "reads client addresses from a proxy on this machine (X-Forwarded-For or Forwarded); connections "
        + "from this machine then get no special rights"
    )
  ),
  proxyIp: list(
    "proxy-ip",
    "GAME_PROXY_IP",
    "an address or a range, such as 10.0.0.2 or 10.0.0.0/8 (for any address, use --proxy-hops)",
    (text) => Proxies.rangeOf(text) && text
  ).pipe(
    Options.withPseudoName("IP[/BITS]"),
    Options.withDescription(
      "like --trust-proxy, and also trusts proxies at this address or in this range; repeatable (or GAME_PROXY_IP, comma-separated)"
    )
  ),
  proxyHops: OptionChecks.optional(
    OptionChecks.parsedOption(
      Options.withFallbackConfig(Options.text("proxy-hops"), Config.string("GAME_PROXY_HOPS")),
      (text) => /^[1-9]\d*$/.test(text) && Number(text) <= Proxies.hopsMax ? Number(text) : null,
      (text) => problemOf("proxy-hops", "GAME_PROXY_HOPS", `a number from 1 to ${Proxies.hopsMax}`, text)
    ),
    "N",
    "like --trust-proxy, for N proxies in a row at any address; nobody else may reach the port (or GAME_PROXY_HOPS)"
  ),
  proxyHeader: OptionChecks.optional(
    OptionChecks.parsedOption(
      Options.withFallbackConfig(Options.text("proxy-header"), Config.string("GAME_PROXY_HEADER")),
      (text) => Proxies.isHeaderName(text) ? text : null,
      (text) =>
        problemOf(
          "proxy-header",
          "GAME_PROXY_HEADER",
          "the name of a header with one address, such as X-Real-IP (for X-Forwarded-For, use --proxy-hops)",
          text
        )
    ),
    "NAME",
    "like --proxy-hops, but reads the client's address from this header, such as X-Real-IP (or GAME_PROXY_HEADER)"
  )
}

export const trusted = (
  { proxyHeader, proxyHops, proxyIp, trustProxy }: Command.Command.ParseConfig<typeof trust>
): Proxies.Options => ({
  proxies: trustProxy || proxyIp.length > 0 ? proxyIp : undefined,
  proxyHops: Option.getOrUndefined(proxyHops),
  proxyHeader: Option.getOrUndefined(proxyHeader)
})
