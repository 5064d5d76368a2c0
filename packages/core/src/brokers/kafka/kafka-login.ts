import { BrokerUnavailableError } from "../errors.ts";
import { SettingProblem } from "../setting-problem.ts";
import type { KafkaError, KafkaSettings } from "./kafka-client.ts";
import { CODES, classifyKafkaError, hasCode, NAME } from "./kafka-errors.ts";
import { listenerMismatch, loginFailure, refusedSetting } from "./kafka-setting-problems.ts";
import { withSafeTokenRefresh } from "./token-refresh.ts";

/**
 * How long a logged login error counts as current. librdkafka repeats a persistent error in its log every 30 seconds.
 */
const REPEATED_MS = 35_000;
/** The level at which librdkafka logs a connection that the server closed. */
const LOG_INFO = 6;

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
  let mismatch: SettingProblem | undefined;
  let hasWorked = false;
  const reason = (): Error | undefined => {
    if (tokenProblem !== undefined) return tokenError(tokenProblem);
    return logged && performance.now() - logged.atMs < REPEATED_MS ? logged.error : undefined;
  };
  return {
    settings: {
      ...withSafeTokenRefresh(settings, timeoutMs, {
        onResult(problem) {
          tokenProblem = problem;
        },
      }),
      log_level: LOG_INFO, // emit log events instead of writing to standard error
    },
    hear({ message }) {
      const error = loginFailure(message.replace(/^\[thrd:.*?\]: /, ""));
      if (error !== undefined) logged = { error, atMs: performance.now() };
      mismatch ??= listenerMismatch(message, String(settings["security.protocol"]));
    },
    async explain(act) {
      try {
        const result = await act();
        logged = undefined;
        hasWorked = true;
        return result;
      } catch (error) {
        if (
          !(classifyKafkaError(error) instanceof BrokerUnavailableError) ||
          hasCode(error, CODES.fatal)
        )
          throw error;
        // Also check the call's own error, because an unreadable certificate file is reported there instead of in the
        // log.
        const { message } = error as Error;
        const known = reason() ?? loginFailure(message) ?? refusedSetting(message);
        throw known ?? (mismatch && !hasWorked ? withGuess(error as KafkaError, mismatch) : error);
      }
    },
  };
}

function tokenError(problem: string): Error {
  const cause = new SettingProblem(
    "the OAuth token callback fails",
    "check oauthbearer_token_refresh_cb; a worker logs its error",
  );
  return new BrokerUnavailableError(NAME, problem, { cause });
}

/** Add a likely cause to an error. It keeps its code, and so remains an outage. */
function withGuess({ message, code }: KafkaError, cause: SettingProblem): KafkaError {
  const text = `${message} (the server ${cause.message}; ${cause.advice})`;
  return Object.assign(new Error(text, { cause }), { code });
}
