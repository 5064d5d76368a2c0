import { rootOf } from "../children.ts";
import { entriesOf, membersOf } from "./findings.ts";
import type { FamilyRun } from "./operate.ts";
import { outlastedAnswer, outlastedRestart } from "./queue-rules.ts";

/** What must each occur in some scenario. Otherwise the rules could pass vacuously. */
export const OF_ANY_OPERATOR = [
  ...["resume", "replay", "resolve", "skip compensation", "compensate"].flatMap((name) => [
    `${name} at the root`,
    `${name} below`,
  ]),
  ...["kept", "undone"].flatMap((answer) => [`resolve ${answer}`, `skip compensation ${answer}`]),
  ...[
    "resolve no-effect",
    "restart at the root",
    "undo at the root",
    "skip",
    "skip child",
    "migrate",
  ],
  ...["stale action", "machine resumed", "advised pass-over", "doubled", "undone twice"],
  ...["command", "call"].flatMap((kind) => [
    `${kind} outlasted a restart`,
    `compensating ${kind} outlasted a restart`,
  ]),
  ...["crossed by a late answer", "crossed by a second operator"],
  ...["grandchild", "item child", "invoked saga", "resendsUnseen"],
  ...["advised lookup", "found by a lookup", "pends", "pendsThenRefuses"],
];
/** These occur in a few families of a hundred, so only a run of {@link RARE_FAMILIES_MIN} requires them. */
export const RARE = [
  "restart below",
  "restart crossed by a late answer",
  "skip compensation no-effect",
  "retry",
  "abandon pivot",
  "pass-over",
  "expired key",
  "pending past its deadline",
  "expired key sent after an answer",
];
export const RARE_FAMILIES_MIN = 1_000;
export const OF_BOTH_FORMS = [
  "grandchild",
  "item child",
  "restart at the root",
  "completed",
  "failed",
  "cancelled",
];

export function listSituations({ taken, roots }: FamilyRun): readonly string[] {
  const members = roots.flatMap(membersOf);
  return [
    ...taken.flatMap(({ name, order }) => [
      name,
      `${name} ${order.parent ? "below" : "at the root"}`,
    ]),
    ...taken.flatMap(({ name, order, isStale, restartsChild, crossedBy }) => [
      ...(crossedBy ? [`crossed by a ${crossedBy}`, `${name} crossed by a ${crossedBy}`] : []),
      ...(isStale ? ["stale action"] : []),
      ...(order.saga.isXState && name === "advised resume" && restartsChild
        ? ["machine resumed"]
        : []),
    ]),
    ...members.flatMap(({ requests }) =>
      requests
        .filter((request) => request.timing === "queued" && outlastedAnswer(taken, request))
        .map(
          (request) =>
            `${request.isCompensation ? "compensating " : ""}${request.step.isRequest ? "command" : "call"} outlasted ${outlastedRestart(taken, request) ? "a restart" : "an answer"}`,
        ),
    ),
    ...roots
      .flatMap(entriesOf)
      .flatMap(({ doubles, undoneBy }) => [
        ...(doubles.length > 0 ? ["doubled"] : []),
        ...(undoneBy.length > 1 ? ["undone twice"] : []),
      ]),
    ...taken.flatMap(({ name, command }) =>
      /resume|replay/.test(name) && JSON.stringify(command).includes('"no-effect"')
        ? "expired key sent after an answer"
        : [],
    ),
    ...members
      .flatMap(({ state }) => state?.ledger ?? [])
      .flatMap(({ source, error }) => [
        ...(source === "lookup" ? ["found by a lookup"] : []),
        ...(error?.code === "KEY_EXPIRED" ? ["expired key"] : []),
        ...(error?.code === "PENDING_EXPIRED" ? ["pending past its deadline"] : []),
      ]),
    ...roots.map(({ result }) => result),
    ...members.flatMap(({ requests }) => requests.map(({ behaviour }) => behaviour)),
    ...members.flatMap(({ order }) => [
      ...(order.parent?.order.parent ? ["grandchild"] : []),
      ...(order.parent?.step.group ? ["item child"] : []),
      ...(order.parent && rootOf(order).saga.isXState ? ["invoked saga"] : []),
    ]),
  ];
}
