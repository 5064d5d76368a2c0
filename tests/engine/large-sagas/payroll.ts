import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { ServicePolicy } from "../../../packages/core/src/projects/project.ts";
import type { SagaBuilder, SagaOptions } from "../../../packages/core/src/sagas/builder-types.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import type { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";

export interface Payee {
  readonly name: string;
  readonly amount: number;
}

interface Payees {
  readonly payees: readonly Payee[];
}

export interface PayrollOptions extends SagaOptions {
  readonly concurrency?: number;
  readonly retry?: RetryPolicy;
  readonly timeoutMs?: number;
  readonly compensateOnFailure?: boolean;
  /** Declare the saga with `sagaBuilder`, which fails where `defineSaga` pauses. */
  readonly neverPauses?: boolean;
  readonly services?: Readonly<Record<string, ServicePolicy>>;
}

/** A fake bank that applies each idempotency key once. Tests replace its hooks to delay or fail a request. */
export function createBank() {
  const transfers = new Map<string, { readonly name: string; isReversed: boolean }>();
  const namesOf = (isReversed: boolean) =>
    [...transfers.values()].filter((one) => one.isReversed === isReversed).map(({ name }) => name);
  let inFlight = 0;
  const bank = {
    /** `pay <name>` and `reverse <name>`, in order of arrival. */
    requests: [] as string[],
    inFlightMax: 0,
    beforePay: async (_name: string): Promise<unknown> => undefined,
    /** Runs after the transfer is made. Its return value is added to the payment's result. */
    afterPay: async (_name: string): Promise<unknown> => undefined,
    beforeReverse: async (_name: string): Promise<unknown> => undefined,
    beforeReport: async (): Promise<unknown> => undefined,
    paid: () => namesOf(false).sort(),
    reversed: () => namesOf(true).sort(),
    async pay(name: string, id: string) {
      bank.requests.push(`pay ${name}`);
      inFlight += 1;
      bank.inFlightMax = Math.max(bank.inFlightMax, inFlight);
      try {
        await bank.beforePay(name);
        if (!transfers.has(id)) transfers.set(id, { name, isReversed: false });
        return { id, name, extra: await bank.afterPay(name) };
      } finally {
        inFlight -= 1;
      }
    },
    async reverse(name: string, id: string | undefined) {
      bank.requests.push(`reverse ${name}`);
      await bank.beforeReverse(name);
      const transfer = transfers.get(id ?? "");
      if (transfer?.name === name) transfer.isReversed = true;
    },
  };
  return bank;
}

export type Bank = ReturnType<typeof createBank>;

/** A saga that pays each payee, then reports their names in the order of the payment results. */
export function payrollOf(bank: Bank, options: PayrollOptions = {}) {
  const {
    concurrency = 2,
    retry,
    timeoutMs,
    compensateOnFailure,
    services,
    neverPauses,
    ...saga
  } = options;
  const begun: SagaBuilder<Payees> = neverPauses
    ? sagaBuilder<Payees>("payroll", saga)
    : defineSaga<Payees>("payroll", saga);
  const machine = begun
    .forEach("pay", {
      items: ({ context }) => context.input.payees,
      concurrency,
      retry,
      timeoutMs,
      invoke: ({ item, idempotencyKey }) => bank.pay(item.name, idempotencyKey),
      compensate: ({ item, result, stepIdempotencyKey }) =>
        bank.reverse(item.name, result === undefined ? stepIdempotencyKey : result.id),
      ...({ compensateOnFailure } as object),
    })
    .step("report", {
      async invoke({ context }) {
        await bank.beforeReport();
        return context.results.pay.map(({ name }) => name);
      },
    })
    .machine();
  return { machine, project: defineProject({ name: "hr", machines: [{ ...machine, services }] }) };
}

/** The same saga from `sagaBuilder`, in which a lost response fails the step. */
export function payroll(bank: Bank, options: PayrollOptions = {}) {
  return payrollOf(bank, { ...options, neverPauses: true });
}

export function payees(names: Iterable<string>): Payees {
  return { payees: [...names].map((name) => ({ name, amount: 100 })) };
}

/** Create a bank hook that throws for the payees in `names`. */
export function failFor(
  names: readonly string[],
  error: Error = new NonRetryableError("declined"),
) {
  return async (name: string): Promise<void> => {
    if (names.includes(name)) throw error;
  };
}
