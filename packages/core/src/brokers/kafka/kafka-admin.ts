import { withinTime } from "../../kernel/within-time.ts";
import type {
  KafkaAdmin,
  KafkaError,
  KafkaPackage,
  KafkaQueries,
  KafkaSettings,
} from "./kafka-client.ts";
import { hasTokenCallback, withSafeTokenRefresh } from "./token-refresh.ts";

/** An admin client. It connects on first use, and throws the client's errors. */
export interface AdminSession {
  request<Result = void>(
    run: (
      admin: KafkaAdmin & KafkaQueries,
      answer: (error: KafkaError | null | undefined, result?: Result) => void,
    ) => void,
  ): Promise<Result>;
  close(): Promise<void>;
}

/**
 * Open an admin session. A request holds the client's lock until it ends. Setting a token and disconnecting also need
 * that lock and would block the event loop while waiting, so both are queued with the requests. The first request waits
 * for the first OAuth token.
 */
export function openAdmin(
  { AdminClient }: KafkaPackage,
  settings: KafkaSettings,
  timeoutMs: number,
): AdminSession {
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = <Result>(act: () => Result | Promise<Result>): Promise<Result> => {
    const result = last.then(act);
    last = result.catch(() => undefined);
    return result;
  };
  let onResult: (problem: string | undefined) => void = () => {};
  const firstRefresh = new Promise<string | undefined>((resolve) => {
    onResult = resolve;
  });
  // Create a separate admin client. Deriving it from the producer would copy the producer's lock, and deadlock if the
  // lock is held at that moment.
  const admin = AdminClient.create(
    withSafeTokenRefresh(settings, timeoutMs, { onResult, schedule: inTurn }),
  ) as KafkaAdmin & KafkaQueries;
  return {
    async request(run) {
      const problem =
        hasTokenCallback(settings) && (await withinTime({ timeoutMs }, () => firstRefresh));
      if (problem) throw new Error(problem);
      return inTurn(
        () =>
          new Promise((resolve, reject) =>
            run(admin, (error, result) => (error ? reject(error) : resolve(result as never))),
          ),
      );
    },
    close: () => inTurn(() => admin.disconnect()),
  };
}
