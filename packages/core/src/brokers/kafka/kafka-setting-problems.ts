import { BrokerDeniedError, BrokerNotReadyError } from "../errors.ts";
import { SettingProblem } from "../setting-problem.ts";
import { NAME } from "./kafka-errors.ts";

const CERTIFICATE = [
  "the TLS handshake failed because of a certificate",
  "check ssl.ca.location, the host name and expiry of the broker's certificate, and any client certificate",
] as const;

/** The refused login or TLS handshake that a message of librdkafka reports, if any. It has no error codes for them. */
export function loginFailure(message: string): Error | undefined {
  const because = (found: string, advice: string) => ({ cause: new SettingProblem(found, advice) });
  if (/alert (\w+ )?certificate|alert unknown ca|alert handshake failure/.test(message)) {
    const problem = `it rejected the client certificate: ${message}`;
    return new BrokerDeniedError(NAME, problem, because(...CERTIFICATE));
  }
  if (/\bcertificate |\bssl\.(ca|certificate|key|keystore)\./.test(message)) {
    const problem = `TLS certificate problem: ${message}`;
    return new BrokerNotReadyError(NAME, problem, because(...CERTIFICATE));
  }
  if (/Local: (Broker transport failure|Timed out)/.test(message)) return undefined; // the login was cut off
  const denied = (found: string, advice: string) =>
    new BrokerDeniedError(NAME, message, because(found, advice));
  if (/SASL authentication error/.test(message))
    return denied(
      "rejects the user, password or token",
      "correct the credentials, and check that the user exists for this SASL mechanism",
    );
  if (!/SASL \S+ mechanism handshake failed/.test(message)) return undefined;
  return /not valid in current SASL state/.test(message)
    ? denied("does not use SASL on this port", "remove the login, or use the SASL listener's port")
    : denied(
        "does not offer the SASL mechanism",
        "name one that it offers in the URL, such as ?mechanism=SCRAM-SHA-512",
      );
}

/**
 * The mismatch between the URL and the listener that a closed connection suggests, if any. It is a guess, because a proxy
 * whose server is down closes connections too.
 *
 * @param protocol - the client's `security.protocol`
 */
export function listenerMismatch(message: string, protocol: string): SettingProblem | undefined {
  const guess = (found: string, advice: string) =>
    new SettingProblem(found, `${advice}; otherwise check that the broker is running`);
  if (/SSL handshake failed/.test(message))
    return guess(
      "closes the connection during the TLS handshake",
      "if the listener does not use TLS, write kafka:// instead of kafkas://",
    );
  if (
    /(Disconnected|Invalid response size).* state APIVERSION_QUERY/.test(message) &&
    !/ssl/i.test(protocol)
  )
    return guess(
      "closes the connection without an answer, as a TLS listener would",
      "if the listener uses TLS, write kafkas:// instead of kafka://",
    );
  if (/Disconnected.* state UP/.test(message) && !/sasl/i.test(protocol))
    return guess(
      "closes the connection after its first answer, as a SASL listener would",
      "if the listener requires a login, add the user and password to the URL",
    );
  return undefined;
}

/** The error for settings that librdkafka refuses before it connects; undefined for any other message. */
export function refusedSetting(message: string): Error | undefined {
  const property = /configuration property:? "([\w.]+)"/i.exec(message)?.[1];
  const name = /SASL mechanism/.test(message) ? "sasl.mechanism" : property;
  if (name === undefined) return undefined;
  const cause = new SettingProblem(
    `the Kafka client refuses the setting '${name}'`,
    "correct its name or value, or install a build of the client that supports it",
  );
  return new BrokerNotReadyError(NAME, message, { cause });
}
