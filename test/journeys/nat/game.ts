/** The ledger game on the internet, with the servers that a developer may choose and the default timeouts. */
import { createHmac } from "node:crypto"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { findChromium } from "../browser/chromium.ts"
import { buildLedger, playing } from "../browser/ledger.ts"
import { configure } from "../browser/tabs.ts"
import { type Internet, missing as missingForNetwork } from "./internet.ts"
import type { Resident } from "./players.ts"
import { startCoturn, startMeet, startNostr, startStatic, stunUrls, turnUrls } from "./servers.ts"

/** Why these tests cannot run here, or null. */
export const missing = missingForNetwork ?? (findChromium() === null ? "Chromium" : null)

/** Without `meet`, players find each other at another project's relay, which carries no frames. */
export type Service = "stun" | "turn" | "meet"

const secret = "test-secret"

/** An answer of the TURN REST API. */
const credentials = () => {
  const ttl = 86_400
  const username = `${Math.floor(Date.now() / 1_000) + ttl}:player`
  return { username, password: createHmac("sha1", secret).update(username).digest("base64"), ttl, uris: turnUrls }
}

/** Builds the site, starts its servers but for the web server, and returns its folder. */
export const prepare = async (
  internet: Internet,
  services: ReadonlyArray<Service>,
  settings: object = {}
): Promise<string> => {
  const site = await buildLedger()
  await startCoturn(internet, ["--use-auth-secret", `--static-auth-secret=${secret}`])
  writeFileSync(join(site, "turn.json"), JSON.stringify(credentials()))
  configure(site, {
    timeouts: {},
    relays: services.includes("meet") ? [] : [(await startNostr(internet)).url],
    iceServers: services.includes("stun") ? [{ urls: stunUrls }] : [],
    ...(services.includes("turn") && { turnCredentials: "turn.json" }),
    ...settings
  })
  return site
}

/** Also serves the site, and returns its URL. */
export const publish = async (
  internet: Internet,
  services: ReadonlyArray<Service>,
  settings: object = {}
): Promise<string> => {
  const site = await prepare(internet, services, settings)
  return (await (services.includes("meet") ? startMeet : startStatic)(internet, site)).url
}

/** The first player starts a game, and the others join it in turn. Returns its link. */
export const gather = async (site: string, players: ReadonlyArray<Resident>): Promise<string> => {
  const link = await players[0]!.start(site)
  for (let count = 2; count <= players.length; count++) {
    await players[count - 1]!.join(link)
    await playing(players.slice(0, count))
  }
  return link
}
