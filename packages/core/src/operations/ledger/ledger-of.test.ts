import { describe, expect, it } from "vitest";
import { parseChart } from "../../charts/parse-chart.ts";
import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { ledgerOf } from "../../ledger/entries/ledger-of.ts";
import type { PastCall, PastLetter } from "../../ports/records.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { type SagaModel, sagaModelOf } from "../../sagas/saga-model.ts";

const modelOf = (chart: unknown) => sagaModelOf(parseChart(chart)) as SagaModel;
const SAGA = modelOf(
  defineSaga("order").step("charge", { invoke: "charge", compensate: "refund" }).build(),
);

const PLAIN: ErrorRecord = { name: "Error", message: "failed", at: "", attempt: 1 };
const REFUSED: ErrorRecord = { ...PLAIN, refused: true, refusal: "definite" };
const LIMITED: ErrorRecord = { ...PLAIN, refusal: "inconclusive" };
const LOST: ErrorRecord = { ...PLAIN, outcomeUnknown: true };
const FAILED = { results: {}, compensated: [], error: { step: "charge", reason: "error" } };
const CHARGED = { results: { charge: 1 }, compensated: [], error: null };
const PASSED = { ...CHARGED, compensated: ["charge"] };

const charge = (status: string, more: Partial<PastCall> = {}): PastCall => ({
  id: "1",
  revision: 1,
  ref: "charge",
  src: "charge",
  status,
  idempotencyKey: "k",
  attempts: 1,
  deaths: 0,
  errors: [],
  stepIdempotencyKey: undefined,
  hasSucceededLate: false,
  isSupplied: false,
  ...more,
});
const failed = (...errors: ErrorRecord[]): PastCall => charge("failed", { errors });
const refund = (status: string, more: Partial<PastCall> = {}): PastCall =>
  charge(status, {
    revision: 5,
    ref: "compensate_charge",
    idempotencyKey: "r",
    stepIdempotencyKey: "k",
    ...more,
  });
const replay = (status: string): PastCall => refund(status, { ref: "compensate_charge#7" });
const letter = (resolution: string | null): PastLetter => ({
  id: "l",
  workKey: "call:order/o-1/charge/1",
  source: "effect",
  effectId: null,
  errorName: null,
  resolution,
});

function statesOf(
  snapshot: object,
  calls: PastCall[],
  letters: PastLetter[] = [],
  saga = SAGA,
): string {
  return ledgerOf(saga, { status: "done", states: ["failed"], snapshot }, { calls, letters })
    .map(({ state, declared }) => (declared ? `${state} ${declared}` : state))
    .join(", ");
}

it.each<[string, Partial<ErrorRecord>]>([
  ["refused", { name: "NonRetryableError", message: "card declined" }],
  ["refused", { message: "the bank answered 402" }],
  ["refused", { code: "card_declined", fields: { statusCode: 402 } }],
  ["refused", { code: "23514", fields: { severity: "ERROR" } }],
  ["assumed", { message: "the bank answered 429" }],
  ["assumed", { message: "the bank answered 503" }],
  ["assumed", { code: "rate_limit", fields: { statusCode: 429 } }],
  ["assumed", { fields: { rawType: "idempotency_error", statusCode: 400 } }],
  ["assumed", { name: "NonRetryableError", message: "connect ECONNREFUSED 127.0.0.1:1" }],
  ["assumed", { name: "NonRetryableError", causes: [{ name: "Error", message: "HTTP 429" }] }],
  ["assumed", { message: "the status was only in a cause that was not stored" }],
])("a refusal that release 0.4 stored is %s: %j", (state, fields) => {
  expect(statesOf(FAILED, [failed({ ...PLAIN, refused: true, ...fields })])).toBe(state);
});

describe("the ledger entry of a call", () => {
  const done = charge("done");
  const skipped = charge("cancelled");

  it.each<[string, string, object, PastCall[]]>([
    ["refused", "every attempt was refused", FAILED, [failed(REFUSED), failed(REFUSED)]],
    ["assumed", "it was rate limited", FAILED, [failed(LIMITED)]],
    ["assumed", "it is paused after a rate limit", FAILED, [charge("dead", { errors: [LIMITED] })]],
    ["assumed", "a rate limit follows a decline", FAILED, [failed(REFUSED, LIMITED)]],
    ["refused", "a decline follows a rate limit", FAILED, [failed(LIMITED), failed(REFUSED)]],
    ["assumed", "one attempt has no evidence", FAILED, [failed(PLAIN), failed(REFUSED)]],
    ["unknown", "a refusal follows a lost answer", FAILED, [failed(LOST, REFUSED)]],
    ["unknown", "a worker crashed", FAILED, [{ ...failed(REFUSED), deaths: 1 }]],
    ["unknown", "it timed out", FAILED, [charge("cancelled")]],
    ["unknown", "it is dead-lettered", FAILED, [charge("dead", { errors: [PLAIN] })]],
    ["unknown", "its record is missing", FAILED, []],
    ["applied", "only its result is stored", CHARGED, []],
    ["applied", "a retry succeeded", CHARGED, [failed(LOST), done]],
    ["applied", "it was skipped but answered", CHARGED, [{ ...skipped, hasSucceededLate: true }]],
    ["declared applied", "it was skipped", CHARGED, [skipped]],
    ["undone", "it was skipped and compensated", PASSED, [skipped, refund("done")]],
    ["declared undone", "its compensation was skipped", PASSED, [done, refund("cancelled")]],
    ["unknown", "its compensation's record is missing", PASSED, [done]],
    ["unknown", "its compensation was terminated", CHARGED, [done, refund("cancelled")]],
    [
      "unknown",
      "its compensation lost its answer",
      CHARGED,
      [done, refund("failed", { errors: [LOST] })],
    ],
    [
      "applied",
      "its compensation was refused",
      CHARGED,
      [done, refund("failed", { errors: [REFUSED] })],
    ],
    ["undone", "a replay compensated it", FAILED, [failed(LOST), replay("done")]],
    ["unknown", "a replay is running", FAILED, [failed(LOST), replay("pending")]],
    ["unknown", "a replay failed", FAILED, [failed(LOST), replay("failed")]],
  ])("is %s if %s", (state, _when, context, calls) => {
    expect(statesOf({ context, stepCalls: {} }, calls)).toBe(state);
  });

  it.each([
    [null, "unknown"],
    ["resolved", "declared resolved"],
    ["compensated", "undone"],
  ])(
    "follows the dead letter of an attempt that landed after the compensation: %s",
    (resolution, state) => {
      const snapshot = { context: PASSED, stepCalls: {} };
      expect(statesOf(snapshot, [done, refund("done")], [letter(resolution)])).toBe(state);
    },
  );

  it("remains after a migration has removed its step", () => {
    const other = modelOf(defineSaga("order").step("ship", { invoke: "ship" }).build());
    expect(statesOf({ context: {}, stepCalls: {} }, [done], [], other)).toBe("applied");
  });
});

describe("the ledger of a saga that an earlier release ran", () => {
  it.each([
    [{ message: "socket hang up", code: "ECONNRESET" }, "unknown"],
    [{ message: "card answered 504" }, "unknown"],
    [{ message: "card answered 402" }, "assumed"],
    [{ message: "card answered 503" }, "assumed"],
  ])("infers the outcome of the stored error %o", (error, state) => {
    expect(statesOf({ context: FAILED }, [failed({ ...PLAIN, ...error })])).toBe(state);
  });

  it("credits a compensation that names no key to the step's last attempt only", () => {
    const calls = [
      charge("cancelled"),
      charge("done", { revision: 3, idempotencyKey: "k2" }),
      refund("done", { stepIdempotencyKey: undefined }),
    ];
    expect(statesOf({ context: PASSED }, calls)).toBe("unknown, undone");
  });

  it.each(["timeout", "cancelled"])(
    "has an unknown outcome for a request whose dead letter was purged: %s",
    (reason) => {
      const request = {
        service: "bank",
        command: "pay",
        success: "paid",
        timeoutMs: 1,
        compensate: { command: "refund" },
      };
      const saga = modelOf(defineSaga("order").request("charge", request).build());
      const context = { ...FAILED, error: { step: "charge", reason } };
      const stepCalls = { charge: { revision: 1, requestId: "order:charge:1" } };
      expect(statesOf({ context, stepCalls }, [], [], saga)).toBe("unknown");
    },
  );
});
