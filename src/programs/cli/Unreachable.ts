/** Explains a failed request. Node's `fetch` says only "fetch failed", and keeps the reason in the error's `cause`. */
import { Effect } from "effect"
import { printable } from "../../browser/webrtc/ServerUrls.ts"

export interface Reason {
  readonly isCertificate: boolean
  /** Whole sentences. */
  readonly text: string
}

interface Cause {
  readonly code?: string
  readonly message?: string
  readonly host?: string
  readonly cert?: { readonly subjectaltname?: string }
}

const timeoutMs = 2_000

const untrusted = "The server's certificate is not trusted, because"
const trustAdvice = "Get one from a public authority, or name your own authority's file in NODE_EXTRA_CA_CERTS."

/** The codes are OpenSSL's and Node's. */
const ofCertificate = ({ cert, code = "", host, message }: Cause): string | null => {
  switch (code) {
    case "CERT_HAS_EXPIRED":
      return "The server's certificate has expired. Renew it, or correct this machine's date."
    case "CERT_NOT_YET_VALID":
      return "The server's certificate is not valid yet. Check the date on this machine and on the server."
    case "ERR_TLS_CERT_ALTNAME_INVALID": {
      const names = printable(cert?.subjectaltname?.replace(/DNS:|IP Address:/g, "") ?? "another name")
      return `The server's certificate is for ${names}, not for ${host}. Use that name, or get a certificate for this one.`
    }
    case "DEPTH_ZERO_SELF_SIGNED_CERT":
      return `${untrusted} it is self-signed. ${trustAdvice}`
    case "SELF_SIGNED_CERT_IN_CHAIN":
    case "UNABLE_TO_GET_ISSUER_CERT":
    case "UNABLE_TO_GET_ISSUER_CERT_LOCALLY":
      return `${untrusted} its issuer is unknown. ${trustAdvice}`
    case "UNABLE_TO_VERIFY_LEAF_SIGNATURE":
      return `${untrusted} its issuer is unknown, or the server does not send the whole chain. ${trustAdvice}`
    // Caddy answers like this until it has obtained a certificate.
    case "ERR_SSL_TLSV1_ALERT_INTERNAL_ERROR":
    case "ERR_SSL_TLSV1_UNRECOGNIZED_NAME":
      return "The server ended the TLS handshake, probably because it has no certificate for this name. See its log."
    default:
      return /CERT|^INVALID_(?:CA|PURPOSE)$|^PATH_LENGTH/.test(code) || /certificate/i.test(message ?? "")
        ? `The server's certificate is not accepted (${printable(message ?? code)}).`
        : null
  }
}

const others: { readonly [code: string]: string | undefined } = {
  ERR_SSL_WRONG_VERSION_NUMBER: "The server does not speak HTTPS on this port.",
  ERR_SSL_PACKET_LENGTH_TOO_LONG: "The server does not speak HTTPS on this port.",
  ECONNREFUSED: "The server refuses the connection.",
  ENOTFOUND: "The server's name is not in the DNS."
}

/** Requests the URL, which may be a WebSocket's. Null if the server answers, or if the reason is unknown. */
export const reasonAt = (url: string): Effect.Effect<Reason | null> =>
  Effect.tryPromise({
    try: (signal) => fetch(url.replace(/^ws/, "http"), { method: "HEAD", signal }),
    catch: (error): Cause => Object((error as Error).cause)
  }).pipe(
    Effect.match({
      onSuccess: () => null,
      onFailure: (cause): Reason | null => {
        const certificate = ofCertificate(cause)
        const text = certificate ?? others[cause.code ?? ""]
        return text === undefined ? null : { isCertificate: certificate !== null, text }
      }
    }),
    Effect.timeoutTo({ duration: timeoutMs, onSuccess: (reason) => reason, onTimeout: () => null })
  )

/** Why the certificate at this URL is not accepted, or null. */
export const certificateAt = (url: string | undefined): Effect.Effect<string | null> =>
  url !== undefined && /^(?:https|wss):/i.test(url)
    ? Effect.map(reasonAt(url), (reason) => reason?.isCertificate ? reason.text : null)
    : Effect.succeed(null)
