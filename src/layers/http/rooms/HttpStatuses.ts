/** How the HTTP API reports a failed call. */
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import type { RoomsError } from "../../../services/clients/RoomsError.ts"

export const httpStatuses: { readonly [Reason in RoomsError["reason"]]: number } = {
  "invalid": 400,
  "unauthorized": 401,
  "not-found": 404,
  "conflict": 409,
  "suspended": 409,
  "limit": 409,
  "unsupported": 409,
  "unreadable": 409,
  "refused": 422,
  "failed": 422,
  "unavailable": 503
}

export const responseOf = (
  { detail, field, reason }: Pick<RoomsError, "detail" | "field" | "reason">,
  status: number = httpStatuses[reason]
): HttpServerResponse.HttpServerResponse =>
  HttpServerResponse.unsafeJson(
    { _tag: "RoomsError", reason, field, detail },
    {
      status,
      headers: {
        ...(status === 401 && { "www-authenticate": "Bearer" }),
        ...(status === 503 && { "retry-after": "1" })
      }
    }
  )
