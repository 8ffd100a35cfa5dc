/** Explains why a TLS connection to a broker failed. */
import { BrokerError } from "../../../services/network/Broker.ts"

const anotherName = /^(?:ERR_TLS_CERT_ALTNAME_INVALID|HOSTNAME_MISMATCH)$/

const problems: ReadonlyArray<readonly [codes: RegExp, problem: string]> = [
  [
    /^(?:CERT_HAS_EXPIRED|CERT_NOT_YET_VALID)$/,
    "has a certificate that has expired or is not valid yet. Renew it, or check this machine's clock."
  ],
  [
    anotherName,
    "has a certificate for another name. Use a host name that the certificate lists."
  ],
  [
    /SELF_SIGNED_CERT|^UNABLE_TO_(?:GET_ISSUER|VERIFY_LEAF)|^CERT_|^INVALID_(?:CA|PURPOSE)$/,
    "has a certificate that this machine does not trust. Set NODE_EXTRA_CA_CERTS to the certificate file of the "
    + "authority that issued it."
  ],
  [
    /^ERR_SSL_.*ALERT_(?:CERTIFICATE_REQUIRED|BAD_CERTIFICATE)$/,
    "requires a client certificate, which hostless does not support. Use a password or a token instead."
  ],
  [/^ERR_SSL_(?:WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/, "does not use TLS on this port. Check the URL."]
]

/** The system's error code, which client libraries wrap in errors of their own. */
const codeOf = (error: unknown): string =>
  error instanceof Error ? codeOf(error.cause) || String((error as NodeJS.ErrnoException).code ?? "") : ""

export const isForAnotherName = (error: unknown): boolean => anotherName.test(codeOf(error))

/** The TLS failure behind a client library's error, or null if it has another cause. */
export const tlsErrorOf = (name: string, error: unknown): BrokerError | null => {
  const code = codeOf(error)
  const [, problem] = problems.find(([codes]) => codes.test(code)) ?? []
  return problem === undefined
    ? null
    : new BrokerError({ reason: "refused", detail: `The broker ${name} ${problem} (${code})` })
}
