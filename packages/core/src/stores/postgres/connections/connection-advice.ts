const UNTRUSTED_CERTIFICATE = /SELF_SIGNED_CERT|UNABLE_TO_(VERIFY_LEAF|GET_ISSUER)|CERT_UNTRUSTED/;

/** What to change in the database URL after a failed connection attempt, if the error shows it. */
export function connectionAdvice({
  code = "",
  message,
}: NodeJS.ErrnoException): string | undefined {
  if (UNTRUSTED_CERTIFICATE.test(code)) {
    return "add sslmode=verify-full&sslrootcert=/path/to/ca.pem to the database URL, with your provider's CA certificate, or use sslmode=no-verify to encrypt without verifying the server";
  }
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") {
    return "connect by a host name in the certificate, or use uselibpqcompat=true&sslmode=verify-ca&sslrootcert=/path/to/ca.pem to verify only its issuer";
  }
  if (code === "CERT_HAS_EXPIRED") {
    return "renew the server's certificate, or set sslrootcert to your provider's current CA certificate";
  }
  if (/does not support SSL/.test(message)) {
    return "enable TLS on the server, or set sslmode=disable in the database URL";
  }
  if (/no encryption|SSL required/.test(message)) {
    return "if the server requires TLS, add sslmode=verify-full to the database URL";
  }
  if (/unsupported startup parameter/.test(message)) {
    return "the connection pooler rejects this parameter; remove it from the database URL and from PGOPTIONS";
  }
  return undefined;
}
