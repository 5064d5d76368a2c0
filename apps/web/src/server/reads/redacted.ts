import type { JsonValue, Redactor } from "@sagascope/core";
import {
  createDisplayRedaction,
  isAfterSuccess,
  maskKeptErrors,
  readDeclaredNames,
  redactWhatFits,
  type ShownAndStored,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { listRedactionRules } from "./settings/list-redaction-rules.ts";

/** A masked value, and the number of parts that were masked. */
export interface Shown {
  readonly value: JsonValue;
  readonly masked: number;
}

const inFlightReads = new WeakMap<PrismaClient, Promise<ShownAndStored>>();

/**
 * Read the redaction rules that the projects registered. Call it before returning any data for display. Concurrent
 * callers share one query.
 */
export function readRedaction(prisma: PrismaClient): Promise<ShownAndStored> {
  const joined = inFlightReads.get(prisma);
  if (joined !== undefined) return joined;
  const reading = Promise.all([listRedactionRules(prisma), readDeclaredNames(fromPrisma(prisma))])
    .then(([rules, names]) => createDisplayRedaction(rules, () => names))
    .finally(() => inFlightReads.delete(prisma));
  inFlightReads.set(prisma, reading);
  return reading;
}

/** Mask the secrets in a stored value. What cannot be masked is withheld. */
export function shown(value: unknown, redactor: Redactor): Shown {
  try {
    const { value: copy, paths } = redactWhatFits(redactor, value);
    return { value: copy, masked: paths.length };
  } catch {
    return { value: "[cannot be shown]", masked: 1 };
  }
}

/** Mask a call's result as it is masked in a saga's context, because the name of its step or service may be a secret key. */
export function shownResult(name: string, result: unknown, redactor: Redactor): Shown {
  const { value, masked } = shown({ results: { [name]: result } }, redactor);
  return { value: innerOf(value, 2), masked };
}

/** The value inside objects that have one property each, or the mask that has replaced one of them. */
function innerOf(outer: JsonValue, depth: number): JsonValue {
  if (depth === 0 || typeof outer === "string") return outer;
  return innerOf(Object.values<JsonValue>(Object(outer))[0] ?? null, depth - 1);
}

/** The context of a stored snapshot, masked. */
export function shownContext(snapshot: unknown, redactor: Redactor): Shown {
  const context = (snapshot as { readonly context?: unknown } | null)?.context;
  return shown(maskKeptErrors(context ?? {}, snapshot), redactor);
}

/** One error of a call or delivery. */
export interface ShownError {
  readonly name: string;
  readonly message: string;
  readonly code?: string;
  /** The error's `cause` chain, outermost first. */
  readonly causes?: readonly ShownError[];
  readonly at: Date | undefined;
  readonly attempt: number;
  /** Set if the call succeeded, and the transition on its result threw this error. */
  readonly isAfterSuccess?: true;
}

/**
 * The recorded errors of a call or delivery, oldest first, with their texts masked. Secret values from `context` are
 * masked too.
 */
export function shownErrors(errors: unknown, redactor: Redactor, context?: unknown): ShownError[] {
  if (!Array.isArray(errors)) return [];
  return errors.map((error: Record<string, unknown>) => ({
    name: String(error.name ?? "Error"),
    message: redactor.redactErrorText(String(error.message ?? ""), context),
    ...(typeof error.code === "string"
      ? { code: redactor.redactErrorText(error.code, context) }
      : {}),
    ...(error.causes === undefined ? {} : { causes: shownErrors(error.causes, redactor, context) }),
    at: typeof error.at === "string" ? new Date(error.at) : undefined,
    attempt: Number(error.attempt ?? 0),
    ...(isAfterSuccess(error) && { isAfterSuccess: true }),
  }));
}

/** The reason that was given with a saga's cancellation or undo, masked. */
export function shownCancelReason(snapshot: unknown, redactor: Redactor): string | undefined {
  const context = shownContext(snapshot, redactor).value as {
    readonly cancellation?: { readonly reason?: unknown };
  } | null;
  const reason = context?.cancellation?.reason;
  return typeof reason === "string" ? redactor.redactErrorText(reason, snapshot) : undefined;
}
