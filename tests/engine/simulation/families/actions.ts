// Everything that an operator could ask of a family, without force or repeat, and without saying anything untrue.
import type { SuggestedRequest } from "../../../../packages/core/src/operations/diagnosis/advice.ts";
import type { InstanceAction } from "../../../../packages/core/src/operations/instances/instance-action.ts";
import type { LedgerEntry } from "../../../../packages/core/src/ports/ledger-entry.ts";
import { nameOfRow } from "../case.ts";
import { PROJECT } from "../project.ts";
import type { Entry, Request } from "../providers.ts";
import { type Order, stepsUpTo } from "../scenario.ts";
import type { Report, World } from "../world.ts";
import {
  childrenOf,
  currentRows,
  effectsOf,
  entriesOf,
  membersOf,
  openCompensations,
  rowsOfLetter,
  trueAnswers,
} from "./findings.ts";

export interface Action {
  /** Such as `resolve kept` or `skip compensation`. */
  readonly name: string;
  readonly order: Order;
  readonly command: SuggestedRequest;
  /** Set if it is the first piece of advice that an operator can truthfully follow. */
  readonly isBest?: true;
  /** Set if another operator has acted since it was offered. */
  readonly isStale?: boolean;
  /** For a replay: whether the step is in effect. The dry run asks for this if it was compensated before. */
  readonly isInEffect?: boolean;
  /** The rows that `isInEffect` is about. */
  readonly checked?: readonly LedgerEntry[];
  /** The saga that an answer is true of. The action is not taken if its dry run names another. */
  readonly about?: Order;
  /** The rows of that saga of which the action declares something. */
  readonly rows?: readonly LedgerEntry[];
  /** What the operator undoes at the providers before answering `undone`. */
  readonly undoes?: readonly Entry[];
  /** What the operator repeats at the providers before answering `kept` for a contradicted step. */
  readonly repeats?: readonly Entry[];
}

/** An action that was requested for real. */
export interface Taken extends Action {
  /** The requests that were in a queue at that time. */
  readonly queued: readonly Request[];
  /** Whether its dry run warned that a command may still be delivered. */
  readonly wasWarned: boolean;
  /** Whether its dry run said that a failed child runs again. */
  restartsChild: boolean;
  /** How many requests the providers had received from its family. */
  readonly requestCount: number;
  /** The same for lookups. */
  readonly lookupCount: number;
  commandId?: string;
  /** What has happened between its plan and its commit. */
  crossedBy?: "late answer" | "second operator";
}

/** The actions that declare something are listed only if every request of the family has taken effect or is in a queue. */
export function listActions({ providers }: World, root: Report): readonly Action[] {
  const isFinal = !providers.isBusyWith(root.order);
  return membersOf(root).flatMap((member) => [
    ...plainActions(member, isFinal),
    ...(isFinal ? [...resolutions(member), ...declarations(member)] : []),
  ]);
}

/**
 * Actions that undo a step's effect by hand and record that. They are listed only for families that have failed, were cancelled
 * or are compensating, because the rules require a completed saga to keep every effect.
 */
export function listRecords({ providers }: World, root: Report): readonly Action[] {
  if (providers.isBusyWith(root.order) || root.order.saga.isXState) return [];
  if (!["failed", "cancelled"].includes(root.result) && !isTurningBack(root)) return [];
  return membersOf(root).flatMap((member) =>
    (member.state?.ledger ?? []).flatMap((row) =>
      trueAnswers(member, [row])
        .filter(({ undoes }) => undoes !== undefined)
        .map(({ undoes }) => ({
          ...onInstance(member, "record", {
            kind: "record",
            entry: row.key ?? row.step,
            answer: "undone",
          }),
          rows: [row],
          undoes,
        })),
    ),
  );
}

function isTurningBack({ state }: Report): boolean {
  return state?.value === "compensationFailed" || "compensating" in Object(state?.value);
}

/** @returns the command's id */
export function request(
  { backend }: World,
  command: SuggestedRequest,
  dryRun: boolean,
): Promise<string> {
  const reason = "checked with the provider";
  return backend.request({ ...command, project: PROJECT, actor: "operator", reason, dryRun });
}

function onInstance({ order }: Report, name: string, action: InstanceAction): Action {
  const target = { machineId: order.saga.name, subject: order.subject };
  return { name, order, command: { kind: "instance", target, action } };
}

function plainActions(member: Report, isFinal: boolean): readonly Action[] {
  const { order, letters, state } = member;
  const of = (action: InstanceAction) => onInstance(member, action.kind, action);
  const hasLookups = stepsUpTo(order.saga).some(({ keys, child }) => keys === "lookup" && !child);
  return [
    ...letters.flatMap(({ id: letterId }): readonly Action[] => [
      {
        name: "replay",
        order,
        command: { kind: "replay", target: { letterId } },
        checked: rowsOfLetter(member, letterId),
        isInEffect:
          isFinal &&
          effectsOf(member, rowsOfLetter(member, letterId)).some(({ isUndone }) => !isUndone),
      },
      { name: "resolve", order, command: { kind: "resolve", target: { letterId } } },
      of({ kind: "resume", letterId }),
      ...(hasLookups
        ? [{ name: "lookup", order, command: { kind: "lookup", target: { letterId } } } as const]
        : []),
    ]),
    of({ kind: "resume" }),
    of({ kind: "undo" }),
    ...[...openCompensations(member).keys()].map((call) =>
      onInstance(member, "skip compensation", { kind: "skip", call }),
    ),
    ...(state?.status === "active"
      ? [
          of({ kind: "retry" }),
          of({ kind: "compensate" }),
          of({ kind: "migrate" }),
          of({ kind: "migrate", version: "0.0.0" }),
        ]
      : [of({ kind: "restart" })]),
  ];
}

/** Answers for the dead letters that the ledger names, whether or not they are resolved already. */
function resolutions(member: Report): readonly Action[] {
  const ledger = member.state?.ledger ?? [];
  const letterIds = new Set(ledger.flatMap(({ deadLetterId }) => deadLetterId ?? []));
  return [...letterIds].flatMap((letterId) => {
    const rows = rowsOfLetter(member, letterId);
    if (rows.length === 0) return [];
    const isOpen = member.letters.some(({ id }) => id === letterId);
    return trueAnswers(member, rows)
      .filter(({ answer }) => isOpen || rows.some((row) => row.answer !== answer))
      .map(
        ({ answer, undoes }): Action => ({
          name: `resolve ${answer}`,
          order: member.order,
          command: { kind: "resolve", target: { letterId }, answer },
          about: member.order,
          rows,
          undoes,
        }),
      );
  });
}

function declarations(member: Report): readonly Action[] {
  const pending = currentRows(member).filter((row) => row.isPending && !row.compensation);
  const passes = pending.flatMap((row) =>
    trueAnswers(member, [row])
      .filter(({ answer }) => answer !== "undone")
      .map(({ answer }) => ({
        ...onInstance(member, "pass-over", { kind: "skip", call: nameOfRow(row), answer }),
        about: member.order,
        rows: [row],
      })),
  );
  const skips = pending
    .filter((row) => effectsOf(member, [row]).some(({ isUndone }) => !isUndone))
    .map((row) =>
      onInstance(member, childrenOf(member, [row]).length > 0 ? "skip child" : "skip", {
        kind: "skip",
        call: nameOfRow(row),
        output: { id: row.key ?? null },
      }),
    );
  // A skip with an answer acts on the deepest failed compensation, so it may be about any descendant.
  const answers = [...openCompensations(member).keys()].flatMap((call) =>
    membersOf(member).flatMap((cause) =>
      [...openCompensations(cause)]
        .filter(([ref]) => (cause === member ? ref === call : !ref.endsWith("]")))
        .flatMap(([, rows]) => trueAnswers(cause, rows).map((one) => ({ ...one, rows })))
        .map(({ answer, ...facts }) => ({
          ...onInstance(member, `skip compensation ${answer}`, { kind: "skip", call, answer }),
          about: cause.order,
          ...facts,
        })),
    ),
  );
  const mayAbandon =
    member.state?.status === "active" &&
    stepsUpTo(member.order.saga).some(({ isPivot }) => isPivot) &&
    !entriesOf(member).some(({ step }) => step.isPivot);
  const last = currentRows(member).slice(-1);
  const abandon = (answer?: "no-effect"): Action => ({
    ...onInstance(member, "abandon pivot", { kind: "compensate", abandonPivot: true, answer }),
    rows: last,
  });
  const hadNoEffect = effectsOf(member, last).length === 0;
  const abandonments = [abandon(), ...(hadNoEffect ? [abandon("no-effect")] : [])];
  return [...skips, ...passes, ...answers, ...(mayAbandon ? abandonments : [])];
}
