/** Calls to the page's own server, which adds the backend token. */
import type { ControlAnswer, ControlName, ControlRequest } from "../../protocol/Inspection.ts"
import type { LocalCalls } from "../../protocol/InspectorServer.ts"
import { download } from "./download.ts"

export class CallFailure extends Error {
  /** The reason of a `RoomsError`. */
  readonly reason: string

  constructor(reason: string, detail: string) {
    super(detail)
    this.reason = reason
  }
}

const unreachable = (): never => {
  throw new CallFailure(
    "unavailable",
    "Cannot reach the inspector's server. Is Vite or hostless inspect still running?"
  )
}

export const post = async <Answer>(path: string, body: string, signal: AbortSignal | null = null): Promise<Answer> => {
  const headers = { "content-type": "application/json" }
  const response = await fetch(`api/${path}`, { method: "POST", headers, body, signal }).catch(unreachable)
  const answer = await response.json().catch(() => undefined)
  if (response.ok && answer !== undefined) return answer
  throw new CallFailure(
    answer?.reason ?? "unreadable",
    answer?.detail ?? `Cannot read the answer to api/${path} (HTTP ${response.status}).`
  )
}

export const backend = <Answer>(name: string, request: unknown): Promise<Answer> =>
  post(`backend/${name}`, JSON.stringify(request))

export const control = <Name extends ControlName>(
  name: Name,
  request: ControlRequest<Name>
): Promise<ControlAnswer<Name>> => post(`dev/${name}`, JSON.stringify(request))

export const crashHost = (): Promise<ReturnType<LocalCalls["crash"]>> => post("local/crash", "{}")

/** Without `key`: a suspended room's failure, or else the room's recent play. */
export const fetchRecording = async (id: string, key: string | undefined): Promise<string> =>
  (await backend<{ readonly file: string }>("recording", { id, key })).file

export const saveRecording = (name: string, file: string): void => download(`${name}.hostless-recording`, file)
