import { type Finding, problem } from "./finding.ts";

/** Problem and advice for each of Node's TLS error codes. */
const PROBLEMS: readonly (readonly [code: RegExp, found: string, advice: string])[] = [
  [
    /SELF_SIGNED_CERT|^UNABLE_TO_(VERIFY_LEAF|GET_ISSUER)|^CERT_UNTRUSTED$/,
    "presents a certificate that is not trusted",
    "set NODE_EXTRA_CA_CERTS to a file with its CA certificate, or pass the CA in the adapter's TLS options",
  ],
  [
    /^ERR_TLS_CERT_ALTNAME_INVALID$/,
    "presents a certificate for another host name",
    "connect by a host name that is in the certificate",
  ],
  [
    /^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/,
    "presents a certificate that has expired or is not valid yet",
    "renew the broker's certificate, or correct this machine's clock",
  ],
  [
    /^ERR_SSL_.*ALERT_.*(CERTIFICATE|UNKNOWN_CA)/,
    "does not accept the client certificate, or requires one",
    "pass a certificate and key that the broker trusts in the adapter's TLS options",
  ],
];

/** The finding for a connection that failed because of a certificate or another setting; undefined for any other error. */
export function settingFinding(what: string, error: unknown): Finding | undefined {
  for (let at = error; at instanceof Error; at = at.cause) {
    const code = String((at as NodeJS.ErrnoException).code);
    if (code === "SETTING_PROBLEM" && "advice" in at)
      return problem(what, at.message, String(at.advice));
    const match = PROBLEMS.find(([pattern]) => pattern.test(code));
    if (match !== undefined) return problem(what, `${match[1]} (${code})`, match[2]);
  }
  return undefined;
}
