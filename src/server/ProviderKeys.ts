/**
 * An identity provider's public keys. By itself, jose ignores a new key for 30 s after a download, and drops the known
 * keys if the provider is down when they are due for a refresh.
 */
/* oxlint-disable no-restricted-globals -- this runs in the server file, on the same real clock as jose */
import { createRemoteJWKSet, type JWTVerifyGetKey } from "jose"

/** A key that the provider has withdrawn is accepted for this long, or for `keptMs` while the provider is down. */
const freshMs = 600_000
const keptMs = 24 * 3_600_000
const retryAfterMs = 30_000
/** Anybody can present a token with an unknown key, so downloads are at least this far apart. */
const pauseMs = 1_000
/** Two downloads and a pause fit into the time limit of `onAuth`. */
const timeoutMs = 4_000

const since = (atMs: number): number => Math.abs(Date.now() - atMs)

export class ProviderKeys {
  private readonly remote: ReturnType<typeof createRemoteJWKSet>
  private loadedAtMs = -Infinity
  private triedAtMs = -Infinity
  private loading: Promise<void> | null = null

  constructor(private readonly url: URL) {
    const never = Infinity
    this.remote = createRemoteJWKSet(url, { cacheMaxAge: never, cooldownDuration: never, timeoutDuration: timeoutMs })
  }

  readonly find: JWTVerifyGetKey = async (header, token) => {
    if (since(this.loadedAtMs) > keptMs) await this.reload()
    else if (since(this.loadedAtMs) > freshMs && since(this.triedAtMs) > retryAfterMs) {
      await this.reload().catch(() => {})
    }
    return this.remote(header, token)
  }

  /** Concurrent callers share one download. */
  reload(): Promise<void> {
    return this.loading ??= this.download().finally(() => {
      this.triedAtMs = Date.now()
      this.loading = null
    })
  }

  private async download(): Promise<void> {
    const waitMs = pauseMs - since(this.triedAtMs)
    if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs))
    await this.remote.reload().catch((cause: unknown) => {
      throw new Error(`Cannot get the provider's keys from ${this.url.origin}${this.url.pathname}`, { cause })
    })
    this.loadedAtMs = Date.now()
  }
}
