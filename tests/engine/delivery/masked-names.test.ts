import { describe, expect, it } from "vitest";
import { createLetterCapture } from "../../../packages/core/src/dead-letters/redacting-capture.ts";
import type { JsonValue } from "../../../packages/core/src/kernel/json.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";

const LIKE_AN_IBAN = "3465d0ed-7a32-4d70-be35-33583d863d49";
const CHARGE = { chargeId: "ch_7781", cents: 1250, id: LIKE_AN_IBAN };
const returning = (result: JsonValue) => ({ invoke: async () => result });

const billing = sagaBuilder("cardBilling").step("captureCard", returning(CHARGE)).machine();
const sale = sagaBuilder("sale")
  .step("chargeCard", {
    ...returning({ ...CHARGE, note: "paid with 4111 1111 1111 1111", cvv: "737" }),
    retry: new RetryPolicy({ maxAttempts: 2 }),
  })
  .step("apiToken", returning("hunter-two"))
  .step("issueToken", returning({ value: "hunter-three" }))
  .forEach("mintTokens", { items: () => [1], ...returning("hunter-four") })
  .step("sendEmail", returning(null))
  .step("card", returning({ brand: "visa" }))
  .step("billCard", { invoke: billing, input: () => ({}) })
  .forEach("billCards", { items: () => [1], invoke: billing, input: () => ({}) })
  .machine();
const declined = sagaBuilder("declined")
  .parallel("cardChecks", {
    captureCardPayment: {
      async invoke() {
        throw new NonRetryableError("the issuer is unavailable");
      },
    },
    screen: returning(null),
  })
  .machine();
const project = defineProject({ name: "store", machines: [sale, billing, declined] });
const capture = createLetterCapture(project, undefined);

async function finalEventOf(
  machine: typeof sale | typeof declined,
  type: string,
): Promise<{ data: { results: unknown }; omitted?: string }> {
  const engine = createMemoryEngine(project);
  await engine.client.start(machine as typeof sale, "s-1");
  await engine.advance(1_000);
  const events = await engine.inspect.events();
  return JSON.parse(events.find((one) => one.type === type)?.envelope ?? "{}");
}

describe("a step named like a secret", () => {
  it("keeps its ordinary results in the saga's final event, but no secret", async () => {
    const { data, omitted } = await finalEventOf(sale, "xsm.sale.transition.completed");
    expect(data).toMatchObject({ attempt_chargeCard: 0 });
    expect(data.results).toEqual({
      chargeCard: CHARGE,
      sendEmail: null,
      card: { brand: "visa" },
      billCard: { captureCard: CHARGE },
      billCards: [{ captureCard: CHARGE }],
    });
    expect(omitted).toBe(
      "results.chargeCard.note,results.chargeCard.cvv,results.apiToken,results.issueToken,results.mintTokens",
    );
  });

  it("keeps its error in the saga's final event", async () => {
    const failure = { step: "captureCardPayment", message: "the issuer is unavailable" };
    expect((await finalEventOf(declined, "xsm.declined.transition.failed")).data).toMatchObject({
      error: failure,
      failures: { captureCardPayment: failure },
    });
  });

  it("makes no secret of the engine's records about it", () => {
    const snapshot = {
      value: { steps: { cardChecks: { captureCardPayment: "running" } } },
      children: { captureCardPayment: { src: "captureCardPayment" } },
      stepCalls: { captureCardPayment: { revision: 1234 } },
      answers: { "sale/s-1/billCards/2/0": { answer: "kept" } },
    };
    expect(capture.redact(snapshot, "declined")).toEqual({ value: snapshot, paths: [] });
    const message = "captureCardPayment kept running for 1234 ms";
    expect(capture.scrub(message, "declined", snapshot)).toBe(message);
  });

  it.each([
    [{ input: { card: { holder: "Ada" } } }, { input: { card: "***" } }],
    [
      { chargeCard: { holder: "Ada" }, total: 5 },
      { chargeCard: "***", total: 5 },
    ],
    [{ results: { creditCard: { holder: "Ada" } } }, { results: { creditCard: "***" } }],
    [{ answers: { apiToken: "hunter-two" } }, { answers: { apiToken: "***" } }],
  ])("does not unmask the field in %j", (value, masked) => {
    expect(capture.redact(value, "sale").value).toEqual(masked);
  });

  it.each([
    ["captureCardPayment: gateway is down", "captureCardPayment: gateway is down"],
    ["cardBilling: 502 Bad Gateway", "cardBilling: 502 Bad Gateway"],
    ["apiToken: x9fk2m is revoked", "apiToken: *** is revoked"],
    ["apiToken=hunter is revoked", "apiToken=*** is revoked"],
    [`no charge ${LIKE_AN_IBAN} for BE68 5390 0754 7034`, `no charge ${LIKE_AN_IBAN} for ***`],
  ])("shows the error %j as %j", (message, shown) => {
    expect(capture.scrub(message, "sale", undefined)).toBe(shown);
  });

  it("is masked whole if the project lists its name", () => {
    const strict = { ...project, redaction: { extraKeys: ["chargeCard"] } };
    const { redact } = createLetterCapture(strict, undefined);
    expect(redact({ results: { chargeCard: CHARGE } }, "sale").value).toEqual({
      results: { chargeCard: "***" },
    });
  });
});
