import type { KafkaSettings } from "./kafka-client.ts";

const CALLBACK = "oauthbearer_token_refresh_cb";
/** The fraction of a call's timeout allowed for a refresh, so that the call can still report a callback that hangs. */
const TIMEOUT_SHARE = 0.8;

type Done = (error: unknown, token?: unknown) => void;

interface RefreshHooks {
  /** Called with the error message of a failed refresh, and with undefined after a successful one. */
  onResult(problem: string | undefined): void;
  /** Controls when a result is passed to the client; default immediately. */
  readonly schedule?: (act: () => void) => unknown;
}

/** Whether the client will ask a callback for its token. */
export function hasTokenCallback(settings: KafkaSettings): boolean {
  const mechanism = settings["sasl.mechanisms"] ?? settings["sasl.mechanism"];
  return typeof settings[CALLBACK] === "function" && mechanism === "OAUTHBEARER";
}

/**
 * Wrap the OAuth token callback so that it cannot crash the process. The client's own handler throws when a refresh
 * fails, and when any result arrives after the client was closed. After a failure, librdkafka retries in 10 seconds.
 */
export function withSafeTokenRefresh(
  settings: KafkaSettings,
  timeoutMs: number,
  { onResult, schedule = (act) => act() }: RefreshHooks,
): KafkaSettings {
  const refresh = settings[CALLBACK];
  if (typeof refresh !== "function") return settings;
  const waitMs = Math.round(timeoutMs * TIMEOUT_SHARE);
  const safeRefresh = (config: unknown, done: Done): void => {
    const finish: Done = (error, token) => {
      clearTimeout(timer);
      schedule(() => {
        let problem = error;
        try {
          // Pass a copy of the error, because the client rewrites its message.
          done(error ? new Error(messageOf(error)) : null, token);
        } catch (thrown) {
          problem ||= thrown;
        }
        onResult(problem ? `the OAuth token refresh failed: ${messageOf(problem)}` : undefined);
      });
    };
    const fail = (error: unknown) => finish(error || "no reason given");
    // Time out the refresh, because librdkafka never asks for a token again while a refresh is unanswered.
    const timer = setTimeout(fail, waitMs, `no token within ${waitMs} ms`).unref();
    try {
      const result = refresh(config, finish);
      if (typeof result?.then === "function")
        result.then((token: unknown) => finish(null, token), fail);
    } catch (error) {
      fail(error);
    }
  };
  return { ...settings, [CALLBACK]: safeRefresh };
}

function messageOf(error: unknown): string {
  return String((error as { readonly message?: unknown } | undefined)?.message ?? error);
}
