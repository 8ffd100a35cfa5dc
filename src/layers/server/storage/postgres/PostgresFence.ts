/**
 * Keeps all servers from changing players, also gateways that no runner reaches. The fence is a row of the registry's table,
 * whose `version` is the time at which it ends. Each write holds a shared lock from before its check, so raising the fence
 * waits for the writes that have passed it.
 */
import { playStopped } from "../../../../core/host/backend/PlayStop.ts"

export const fencedCode = "HL001"

type Quote = (text: string) => string

const nowMs = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint"

/** A game's name has no spaces, so no cluster has this one. */
const nameOf = (quote: Quote, cluster: string): string => quote(`stop of ${cluster}`)

/** The statements with which each write of players begins. */
export const checking = (quote: Quote, cluster: string): string => {
  const name = nameOf(quote, cluster)
  const check = `BEGIN
    IF EXISTS (SELECT FROM hostless_registry WHERE cluster = ${name} AND version > ${nowMs}) THEN
      RAISE SQLSTATE '${fencedCode}' USING MESSAGE = ${quote(playStopped)};
    END IF;
  END`
  return `SELECT pg_advisory_xact_lock_shared(hashtextextended(${name}, 2)); DO ${quote(check)};`
}

/** See `StoredPlayers`. */
export const fencing = (quote: Quote, cluster: string, forMs: number): string => {
  const name = nameOf(quote, cluster)
  if (forMs === 0) return `UPDATE hostless_registry SET version = 0 WHERE cluster = ${name} AND version > 0`
  const untilMs = forMs === Infinity ? Number.MAX_SAFE_INTEGER : `${nowMs} + ${Math.ceil(forMs)}`
  return `
    SELECT pg_advisory_xact_lock(hashtextextended(${name}, 2));
    INSERT INTO hostless_registry VALUES (${name}, ${untilMs}, 'true')
    ON CONFLICT (cluster) DO UPDATE SET version = excluded.version`
}
