import type { JsonObject, JsonValue, LedgerEntry } from "@sagascope/core";
import { isRecordable, itemRef, maskLedger, progressOf } from "@sagascope/core/internal";
import { findStep, stepsBetweenRounds } from "@sagascope/core/internal/sagas";
import type { PrismaClient } from "@sagascope/database";
import { numberAttempts } from "../instances/list-calls.ts";
import { type RelatedInstance, readRelated } from "../instances/related-instances.ts";
import { withWholeCalls } from "../instances/whole-calls.ts";
import { type ShownError, shownContext, shownErrors } from "../redacted.ts";
import { createDerivedMask } from "./mask-derived.ts";
import { readSaga, type SagaKey } from "./read-saga.ts";
import { childKeyOf } from "./run-records.ts";
import type { Effect } from "./saga-run.ts";
import { effectOf, problemsFirst } from "./step-effects.ts";

/** A ledger entry with the data of its calls. */
interface EntryView extends Omit<LedgerEntry, "child"> {
  readonly effect: Effect;
  /** Whether an operator may record it as undone by hand. */
  readonly isRecordable: boolean;
  readonly childSaga: RelatedInstance | undefined;
  /** Set for the item of a `forEach`. */
  readonly input: JsonValue | undefined;
  readonly result: JsonValue | undefined;
  /** The latest errors of the key's attempts, oldest first. */
  readonly errors: readonly (ShownError & { readonly fields: JsonValue | undefined })[];
}

/** The data of one step, masked. */
export interface StepDetails {
  /** The data of a request's command, or else the saga's input. */
  readonly input: JsonValue | undefined;
  /** Absent for a `forEach`, whose entries have the results. */
  readonly result: JsonValue | undefined;
  /** A page of the step's entries. Those with an error come first, and those of its `between.notify` last. */
  readonly entries: readonly EntryView[];
  readonly entryCount: number;
}

interface StepQuery extends SagaKey {
  readonly step: string;
  /** Limits the entries to one item of a `forEach`. */
  readonly item?: number | undefined;
  readonly skip: number;
  readonly limit: number;
}

const ERRORS_MAX = 10;
const CALLS_MAX = 500;

/** Null if the instance does not exist or is not a saga. */
export async function getSagaStep(
  prisma: PrismaClient,
  { step: name, item, skip, limit, ...key }: StepQuery,
): Promise<StepDetails | null> {
  const stored = await readSaga(prisma, key);
  if (stored === undefined) return null;
  const { saga, instance, ledger, redactor } = stored;
  const step = findStep(saga, name);
  const { notify } = stepsBetweenRounds(saga, name);
  const own = [
    ...problemsFirst(
      ledger.filter((entry) => entry.step === name && (item === undefined || entry.item === item)),
    ),
    ...ledger.filter((entry) => entry.step === notify?.name),
  ];
  const page = own.slice(skip, skip + limit);
  const rows = await prisma.effect.findMany({
    where: {
      ...key,
      ref: { in: page.map((one) => (one.item === undefined ? one.step : itemRef(name, one.item))) },
      idempotencyKey: { in: page.flatMap((entry) => entry.key ?? []) },
    },
    select: {
      id: true,
      idempotencyKey: true,
      status: true,
      call: true,
      output: true,
      errors: true,
    },
    orderBy: { id: "desc" },
    take: step?.kind === "forEach" || page.length > 1 ? CALLS_MAX : ERRORS_MAX + 1,
  });
  const newestFirst = await withWholeCalls(prisma, rows);
  const { context = {} } = instance.snapshot as { readonly context?: JsonObject };
  const mask = createDerivedMask(
    context,
    shownContext(instance.snapshot, redactor).value,
    redactor,
  );
  const shownIfSet = (value: unknown): JsonValue | undefined =>
    value === undefined ? undefined : mask(value);
  const related = await readRelated(
    prisma,
    page.map((entry) => childKeyOf(step, entry)),
  );
  const entries = maskLedger(page, redactor, context).map((entry): EntryView => {
    const calls = newestFirst.filter((call) => call.idempotencyKey === entry.key).reverse();
    const ofItem = entry.item === undefined ? undefined : calls.at(-1);
    // The child's ledger is masked by its own machine's rules, when its steps are read.
    const { child: _child, ...own } = entry;
    return {
      ...own,
      effect: effectOf(entry),
      isRecordable: isRecordable(stored, entry.key ?? entry.step),
      childSaga: related(childKeyOf(step, entry)),
      input: shownIfSet((ofItem?.call as JsonObject | undefined)?.input),
      result: shownIfSet(ofItem?.status === "done" ? ofItem.output : undefined),
      errors: calls
        .flatMap(({ errors, call }) =>
          numberAttempts(shownErrors(errors, redactor, context), call).map((error, at) => ({
            ...error,
            fields: shownIfSet((errors as JsonObject[])[at]?.fields),
          })),
        )
        .slice(-ERRORS_MAX),
    };
  });
  return {
    input: shownIfSet(context[step?.kind === "request" ? step.request.dataField : "input"]),
    result:
      step?.kind === "forEach" ? undefined : shownIfSet(progressOf({ name }, instance).result),
    entries,
    entryCount: own.length,
  };
}
