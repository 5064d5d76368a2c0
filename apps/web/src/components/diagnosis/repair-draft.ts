// What an operator has entered in the repair form, and the facts that it was entered for. A diagnosis is live, so the
// form's problem can change, vanish or be replaced at any moment.

import type { DiagnosedCause, Diagnosis, PathLevel } from "@sagascope/core/internal";
import type { Order } from "../command/order.ts";
import { type Choice, choicesOf, targetOf } from "./repair-choices.ts";

/** The choices that the form shows for one problem. */
export interface Offer {
  readonly cause: DiagnosedCause;
  readonly choices: readonly [Choice, ...Choice[]];
  readonly place: PathLevel;
  /** From the top of the family down to `place`. */
  readonly path: readonly PathLevel[];
  /** The step's idempotency key or request id. */
  readonly key: string | undefined;
  /** Identifies the problem by its step and item. Unlike its dead letter, this outlasts a failed retry. */
  readonly problem: string;
  /** Changes with anything that an operator's decision may rest on. */
  readonly facts: string;
}

export interface Draft {
  readonly reason: string;
  /** The {@link Offer.problem} that the form stays with while that is open. */
  readonly problem?: string | undefined;
  /** The offer that the operator has read. Undefined until the form shows one. */
  readonly read?: Offer | undefined;
  /** The facts that were shown when the operator began to type the reason. */
  readonly reasonFacts?: string | undefined;
  /** The facts of the operator's last repair. A diagnosis that still has them may only be lagging. */
  readonly usedFacts?: string | undefined;
  /** The selected choice and the typed result, which hold only for `problem`. */
  readonly value?: string | undefined;
  readonly result?: string | undefined;
}

export const EMPTY_DRAFT: Draft = { reason: "" };

/** Undefined if the cause has no choice that these permissions allow. Without them, every choice counts. */
export function offerOf(
  cause: DiagnosedCause,
  inEffect: Diagnosis["inEffect"],
  permissions?: readonly string[],
): Offer | undefined {
  const all = choicesOf(cause, inEffect);
  const [first, ...others] = all.filter((one) => permissions?.includes(one.permission) ?? true);
  if (first === undefined) return undefined;
  const target = targetOf(cause, inEffect);
  const { machineId, subject } = "machineId" in target ? target : cause.at;
  const { step, item, key } = target;
  const { kind, isCompensation } = cause.problem;
  const place = { machineId, subject, step, item };
  const problem = JSON.stringify([place, key, kind, isCompensation === true]);
  const facts = JSON.stringify([problem, all.map(({ order }) => JSON.stringify(order)).sort()]);
  const { path } = "path" in target ? target : cause;
  return { cause, choices: [first, ...others], place, path, key, problem, facts };
}

/** The cause that a draft is about, if it is still open. */
export function findDrafted(
  { problem }: Draft,
  { causes, inEffect }: Pick<Diagnosis, "causes" | "inEffect">,
): DiagnosedCause | undefined {
  return problem === undefined
    ? undefined
    : causes.find((cause) => offerOf(cause, inEffect)?.problem === problem);
}

/** Start on an offer. This is the only time at which a choice is selected for the operator. */
export function begin({ reason }: Draft, offer: Offer): Draft {
  const [{ value, mayBeDefault }] = offer.choices;
  const draft = { reason, problem: offer.problem, value: mayBeDefault ? value : undefined };
  return acknowledge(draft, offer);
}

/** The operator has read the current facts. */
export function acknowledge(draft: Draft, offer: Offer): Draft {
  return { ...about(draft, offer), read: offer, reasonFacts: offer.facts };
}

/** The draft as it applies to an offer: without a choice or result that was meant for something else. */
export function about(draft: Draft, { problem, choices }: Offer): Draft {
  if (draft.problem !== problem) return { ...draft, problem, value: undefined, result: undefined };
  return choices.some(({ value }) => value === draft.value)
    ? draft
    : { ...draft, value: undefined };
}

export function withReason(draft: Draft, reason: string, offer: Offer | undefined): Draft {
  return { ...draft, reason, reasonFacts: draft.reason === "" ? offer?.facts : draft.reasonFacts };
}

/** Whether the operator may have been about to confirm when the facts changed. */
export function isOvertaken({ reason, reasonFacts }: Draft, offer: Offer | undefined): boolean {
  return reason !== "" && reasonFacts !== offer?.facts;
}

export function hasChanged(draft: Draft, offer: Offer | undefined): boolean {
  const { read } = draft;
  return read !== undefined && (read.facts !== offer?.facts || isOvertaken(draft, offer));
}

/** An order that names the facts which were read. The refusal of its dry run says what has changed, and who changed it. */
export function probeOf({ choices }: Offer): Order | undefined {
  return choices.find(({ order }) => order.seen !== undefined)?.order;
}
