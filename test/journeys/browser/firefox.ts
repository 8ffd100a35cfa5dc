/** An installed Firefox, driven through puppeteer-core. */
import { existsSync } from "node:fs"
import { type Browser, launch } from "puppeteer-core"

const executablePath = process.env["FIREFOX_PATH"] ?? "/usr/bin/firefox-esr"

export const hasFirefox = existsSync(executablePath)

/** Requests to other machines go to a proxy on a closed local port. */
const extraPrefsFirefox = {
  "network.proxy.type": 1,
  "network.proxy.socks": "127.0.0.1",
  "network.proxy.socks_port": 9,
  "network.dns.disabled": true
}

export const launchFirefox = (preferences: object = {}): Promise<Browser> =>
  launch({
    browser: "firefox",
    executablePath,
    extraPrefsFirefox: { ...extraPrefsFirefox, ...preferences },
    timeout: 120_000
  })
