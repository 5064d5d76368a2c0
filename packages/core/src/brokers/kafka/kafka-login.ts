import { BrokerDeniedError, BrokerNotReadyError, BrokerUnavailableError } from "../errors.ts";
import type { KafkaSettings } from "./kafka-client.ts";
import { CODES, classifyKafkaError, hasCode, NAME } from "./kafka-errors.ts";
import { withSafeTokenRefresh } from "./token-refresh.ts";

/**
 * How long a logged login error counts as current. librdkafka repeats a persistent error in its log every 30 seconds.
 */
const REPEATED_MS = 35_000;
const LOG_ERRORS = 3;

/**
 * Remembers why one client's login failed. The client reports a failed login or TLS handshake only in its log; its
 * calls fail as if the server were unreachable.
 */
export interface LoginWatch {
  /** The settings to make the client with. */
  readonly settings: KafkaSettings;
  /** Handles the client's log events. */
  hear(entry: { readonly message: string }): void;
  /** Run a call. If the server does not answer, rejects with the login failure, if there was one. */
  explain<Result>(act: () => Promise<Result>): Promise<Result>;
}

export function watchLogin(settings: KafkaSettings, timeoutMs: number): LoginWatch {
  let logged: { readonly error: Error; readonly atMs: number } | undefined;
  let tokenProblem: string | undefined;
  const reason = (): Error | undefined => {
    if (tokenProblem !== undefined) return new BrokerUnavailableError(NAME, tokenProblem);
    return logged && performance.now() - logged.atMs < REPEATED_MS ? logged.error : undefined;
  };
  return {
    settings: {
      ...withSafeTokenRefresh(settings, timeoutMs, {
        onResult(problem) {
          tokenProblem = problem;
        },
      }),
      log_level: LOG_ERRORS, // emit errors as log events, not to standard error
    },
    hear({ message }) {
      const error = loginFailure(message.replace(/^\[thrd:.*?\]: /, ""));
      if (error !== undefined) logged = { error, atMs: performance.now() };
    },
    async explain(act) {
      try {
        const result = await act();
        logged = undefined;
        return result;
      } catch (error) {
        if (
          !(classifyKafkaError(error) instanceof BrokerUnavailableError) ||
          hasCode(error, CODES.fatal)
        )
          throw error;
        // Also check the call's own error, because an unreadable certificate file is reported there instead of in the
        // log.
        throw reason() ?? loginFailure((error as Error).message) ?? error;
      }
    },
  };
}

function loginFailure(message: string): Error | undefined {
  if (/alert (\w+ )?certificate|alert unknown ca/.test(message))
    return new BrokerDeniedError(NAME, `it rejected the client certificate: ${message}`);
  if (/\bcertificate |\bssl\.(ca|certificate|key|keystore)\./.test(message))
    return new BrokerNotReadyError(NAME, `TLS certificate problem: ${message}`);
  const isCutOff = /Local: (Broker transport failure|Timed out)/.test(message);
  return /SASL (authentication error|\S+ mechanism handshake failed)/.test(message) && !isCutOff
    ? new BrokerDeniedError(NAME, message)
    : undefined;
}
