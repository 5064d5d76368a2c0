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
 * A request holds the client's lock until it ends. Setting a token or disconnecting needs that lock and would block the
 * event loop meanwhile, so both are serialised with the requests. The first request waits for the first token.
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
  // Not created from the producer: that copies the producer's lock, and deadlocks if the lock is held at that moment.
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
