import { describe, expect, it } from "vitest";
import type { Client } from "../../../packages/core/src/client/client.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import type { ServicePolicy } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { createBank, failFor } from "../large-sagas/payroll.ts";

/** A running engine on one store implementation. */
export interface WaitingBench {
  readonly client: Pick<Client, "start" | "cancel" | "result">;
  /**
   * Run the engine until the condition holds. This must use much less than an hour of engine time, which is the tests'
   * rate limit period.
   */
  until(condition: () => Promise<boolean> | boolean): Promise<void>;
  /** Keeps a service call in flight until the condition holds. */
  delayUntil(condition: () => boolean): Promise<void>;
  operate(subject: string, action: InstanceAction): Promise<void>;
  listCalls(): Promise<readonly { readonly ref: string; readonly status: string }[]>;
  listLetterReasons(): Promise<readonly string[]>;
  countPermits(): Promise<number>;
}

const HOUR_MS = 3_600_000;
const perHour = (limit: number) => ({ rate: { limit, perMs: HOUR_MS } });
const lostAnswer = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
const retryAfter = (ms: number) =>
  new RetryPolicy({ maxAttempts: 3, baseMs: ms, maxMs: ms, jitter: "none" });

/**
 * Test how a saga handles calls that are waiting for a limit or a retry. Each saga's first step is a payment named
 * `hold`.
 */
export function waitingCallsContract(open: (project: Project) => Promise<WaitingBench>): void {
  async function setUp(
    kind: "step" | "parallel" | "forEach",
    policy: ServicePolicy,
    options: { readonly retry?: RetryPolicy } = {},
  ) {
    const bank = createBank();
    const payment = (name: string) => ({
      invoke: ({ subject }: { subject: string }) => bank.pay(name, `${subject} ${name}`),
      compensate: ({ subject }: { subject: string }) => bank.reverse(name, `${subject} ${name}`),
    });
    const held = defineSaga("bill").step("hold", payment("hold"));
    const pay = { ...payment("pay"), timeoutMs: 600_000, ...options };
    const sagas = {
      step: () => held.step("pay", pay),
      parallel: () => held.parallel("both", { pay, fee: payment("fee") }),
      forEach: () =>
        held.forEach("pay", {
          items: () => [..."abcdef"],
          concurrency: 3,
          invoke: ({ item }) => bank.pay(item, item),
          compensate: ({ item }) => bank.reverse(item, item),
        }),
    };
    const machine = { ...sagas[kind]().machine(), services: { pay: policy } };
    const bench = await open(defineProject({ name: "shop", machines: [machine] }));
    const statusOf = (subject: string) =>
      bench.client.result("bill", subject, { timeoutMs: 1 }).then(
        () => "completed",
        ({ reason, message }) => (reason === "timeout" ? message : reason),
      );
    const reaches = (subject: string, text: string) =>
      bench.until(async () => (await statusOf(subject)).includes(text));
    const start = async (subject: string, text: string) => {
      await bench.client.start("bill", subject, {});
      await reaches(subject, text);
    };
    const cancel = async (subject: string) => {
      await bench.client.cancel("bill", subject);
      await reaches(subject, "cancelled");
    };
    return { ...bench, bank, statusOf, reaches, start, cancel };
  }

  describe("a cancelled saga", () => {
    it.each([
      ["step", ["hold"]],
      ["parallel", ["fee", "hold"]],
    ] as const)(
      "compensates immediately if the call of a %s is still waiting for a rate limit",
      async (kind, reversed) => {
        const bench = await setUp(kind, perHour(1));
        await bench.start("first", "completed");
        await bench.start("second", "': 'pay' is waiting for a rate or concurrency limit");
        expect(await bench.statusOf("second")).not.toContain("timer");
        await bench.cancel("second");

        expect(bench.bank.reversed()).toEqual(reversed);
        expect(bench.bank.requests.filter((one) => one === "pay pay")).toHaveLength(1);
        expect([await bench.countPermits(), await bench.listLetterReasons()]).toEqual([1, []]);
      },
    );

    it.each([
      ["a step's retry waits for a limit", perHour(1), { retry: retryAfter(1) }, "waiting"],
      [
        "a service's retry waits for a limit",
        { ...perHour(1), retry: retryAfter(1) },
        {},
        "to retry",
      ],
      ["a service's retry waits for its delay", { retry: retryAfter(HOUR_MS) }, {}, "retried"],
    ])(
      "dead-letters a call whose response was lost, if cancelled while %s",
      async (_title, policy, options, text) => {
        const bench = await setUp("step", policy, options);
        bench.bank.afterPay = failFor(["pay"], lostAnswer);
        await bench.start("only", text);
        await bench.until(() => bench.bank.paid().includes("pay"));
        await bench.cancel("only");

        expect(bench.bank.requests).toEqual(["pay hold", "pay pay", "reverse hold"]);
        expect(await bench.listLetterReasons()).toEqual(["unknown_outcome"]);
      },
    );

    it.each([
      ["compensates it", [], ["hold", "pay"]],
      ["does not retry it", ["pay"], ["hold"]],
    ])(
      "waits for a rate-limited call that has already started, and %s",
      async (_title, failing, reversed) => {
        const bench = await setUp("step", { ...perHour(1), retry: retryAfter(HOUR_MS) });
        let mayAnswer = false;
        bench.bank.beforePay = async (name) => {
          if (name === "pay") await bench.delayUntil(() => mayAnswer);
          await failFor(failing, Object.assign(new Error("busy"), { outcomeUnknown: false }))(name);
        };
        await bench.client.start("bill", "only", {});
        await bench.until(() => bench.bank.requests.includes("pay pay"));
        await bench.client.cancel("bill", "only");
        await bench.until(async () => !(await bench.statusOf("only")).includes("event is pending"));
        expect(bench.bank.reversed()).toEqual([]);
        mayAnswer = true;
        await bench.reaches("only", "cancelled");

        expect([bench.bank.paid(), bench.bank.reversed()]).toEqual([[], reversed]);
        expect(await bench.listLetterReasons()).toEqual([]);
      },
    );
  });

  describe("a forEach step whose items are waiting for a rate limit", () => {
    const WAITING =
      "bill 'only' is still in 'steps.pay': 'pay' has not finished (1 of 6 items succeeded); 'pay' is waiting for a rate or concurrency limit";

    it("mentions the limit only once in the saga's status message, and compensates immediately when the saga is cancelled", async () => {
      const bench = await setUp("forEach", perHour(1));
      await bench.start("only", WAITING);
      expect(await bench.statusOf("only")).toBe(WAITING);
      await bench.cancel("only");

      expect([bench.bank.paid(), bench.bank.reversed().length]).toEqual([[], 2]);
      expect([bench.bank.requests.length, await bench.countPermits()]).toEqual([4, 1]);
    });

    it("compensates at once when an item fails", async () => {
      const bench = await setUp("forEach", perHour(1));
      bench.bank.beforePay = failFor([..."abc"]);
      await bench.start("only", "failed");
      await bench.until(() => bench.bank.reversed().length > 0);

      expect([bench.bank.requests.length, await bench.countPermits()]).toEqual([3, 1]);
    });

    it.each<InstanceAction>([{ kind: "cancel" }, { kind: "rewind", revision: 1 }])(
      "leaves no item pending after an operator's $kind action",
      async (action) => {
        const bench = await setUp("forEach", perHour(1));
        await bench.start("only", WAITING);
        bench.bank.beforePay = failFor(["hold"]);
        await bench.operate("only", action);
        await bench.reaches("only", action.kind === "cancel" ? "cancelled" : "failed");

        const items = (await bench.listCalls()).filter(({ ref }) => ref.startsWith("pay["));
        expect(
          items
            .map(({ status }) => status)
            .sort()
            .join(),
        ).toBe("cancelled,cancelled,cancelled,done");
      },
    );
  });
}
