// A bank that answers the requests for one payment as a script says, and keeps its own books.
import { setImmediate } from "node:timers/promises";
import { PendingError } from "../../../packages/core/src/kernel/pending-error.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";

/**
 * What becomes of a request. `busy` and `declined` are turned away, `dropped` and `lost` fail alike although only `lost`
 * takes effect, `late` succeeds after its timeout, and `accepted` is never finished unless it is aborted.
 */
export type Attempt =
  | "busy"
  | "busy for an hour"
  | "declined"
  | "dropped"
  | "lost"
  | "late"
  | "unstorable"
  | "succeeds"
  | "accepted";

/** What a lookup says of a key that has had no effect, once it works. */
export type Lookup = "refused" | "nothing" | "down";

interface Call {
  readonly idempotencyKey: string;
}

const httpError = (status: number) => Object.assign(new Error(`status ${status}`), { status });

/** @param timeOut - lets the timeout of a request pass */
export function createScriptedBank(script: readonly Attempt[], timeOut: () => void) {
  const refusedKeys = new Set<string>();
  const acceptedKeys = new Set<string>();
  const lateResponses: (() => void)[] = [];
  const bank = {
    /** The keys that are in effect. */
    books: new Set<string>(),
    /** The keys of the scripted requests, and of refunds, with repeats. */
    requests: [] as string[],
    refunds: [] as string[],
    lookupCount: 0,
    lookups: "down" as Lookup,
    respondLate: () => lateResponses.splice(0).map((respond) => respond()),
    async succeed({ idempotencyKey: key }: Call): Promise<{ id: string }> {
      bank.books.add(key);
      return { id: key };
    },
    /** After the script, every request succeeds. */
    async request(call: Call): Promise<unknown> {
      const { idempotencyKey: key } = call;
      const attempt = script[bank.requests.push(key) - 1] ?? "succeeds";
      if (attempt === "busy") throw httpError(429);
      if (attempt === "busy for an hour")
        throw Object.assign(httpError(429), { retryAfterMs: 3_600_000 });
      if (attempt === "declined") throw new NonRetryableError("declined");
      if (attempt === "dropped") throw httpError(502);
      if (attempt === "accepted") {
        acceptedKeys.add(key);
        throw new PendingError();
      }
      const result = await bank.succeed(call);
      if (attempt === "lost") throw httpError(502);
      if (attempt === "unstorable") return { id: new Map([[1, 2]]) };
      if (attempt === "late") {
        await setImmediate();
        await new Promise<void>((respond) => {
          lateResponses.push(respond);
          timeOut();
        });
      }
      return result;
    },
    async lookup({ idempotencyKey: key }: Call) {
      bank.lookupCount += 1;
      if (refusedKeys.has(key)) return { found: "refused" };
      if (acceptedKeys.has(key)) return { found: "pending" };
      if (bank.lookups === "down") throw httpError(502);
      return bank.books.has(key)
        ? { found: "applied", result: { id: key } }
        : { found: bank.lookups };
    },
    async abort({ idempotencyKey: key }: Call): Promise<void> {
      refusedKeys.add(key);
    },
    async refund({ stepIdempotencyKey: key }: { readonly stepIdempotencyKey: string }) {
      bank.refunds.push(key);
      bank.books.delete(key);
    },
  };
  return bank;
}
