// Everything that an operator could ask of a family, without force or repeat, and without saying anything untrue.
import type { InstanceAction } from "../../../operations/instances/instance-action.ts";
import type { Answer } from "../../../ports/ledger-entry.ts";
import { nameOfRow } from "../case.ts";
import { PROJECT } from "../project.ts";
import type { Entry } from "../providers.ts";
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
  readonly command:
    | { readonly kind: "instance"; readonly action: InstanceAction }
    | { readonly kind: "replay" | "resolve"; readonly letterId: string; readonly answer?: Answer };
  readonly isAdvised?: true;
  /** For a replay: whether the step is in effect. The dry run asks for this if it was compensated before. */
  readonly isInEffect?: boolean;
  /** The saga that an answer is true of. The action is not taken if its dry run names another. */
  readonly about?: Order;
  /** What the operator undoes at the providers before answering `undone`. */
  readonly undoes?: readonly Entry[];
}

/** The actions that declare something are listed only if no request of the family is about to take effect. */
export function listActions({ providers }: World, root: Report): readonly Action[] {
  const isFinal = !providers.isBusyWith(root.order);
  return membersOf(root).flatMap((member) => [
    ...plainActions(member, isFinal),
    ...(isFinal ? [...resolutions(member), ...declarations(member)] : []),
  ]);
}

/** @returns the command's id */
export function request(
  { backend }: World,
  { order, command }: Action,
  dryRun: boolean,
): Promise<string> {
  const common = {
    project: PROJECT,
    actor: "operator",
    reason: "checked with the provider",
    dryRun,
  };
  if (command.kind === "instance") {
    const target = { machineId: order.saga.name, subject: order.subject };
    return backend.request({ ...common, ...command, target });
  }
  const { letterId, ...rest } = command;
  return backend.request({ ...common, ...rest, target: { letterId } });
}

function onInstance({ order }: Report, name: string, action: InstanceAction): Action {
  return { name, order, command: { kind: "instance", action } };
}

function plainActions(member: Report, isFinal: boolean): readonly Action[] {
  const { order, letters, state } = member;
  const of = (action: InstanceAction) => onInstance(member, action.kind, action);
  return [
    ...letters.flatMap(({ id: letterId }): readonly Action[] => [
      {
        name: "replay",
        order,
        command: { kind: "replay", letterId },
        isInEffect:
          isFinal &&
          effectsOf(member, rowsOfLetter(member, letterId)).some(({ isUndone }) => !isUndone),
      },
      { name: "resolve", order, command: { kind: "resolve", letterId } },
      of({ kind: "resume", letterId }),
    ]),
    of({ kind: "resume" }),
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
    const isOpen = member.letters.some(({ id }) => id === letterId);
    return trueAnswers(member, rows)
      .filter(({ answer }) => isOpen || rows.some((row) => row.answer !== answer))
      .map(
        ({ answer, undoes }): Action => ({
          name: `resolve ${answer}`,
          order: member.order,
          command: { kind: "resolve", letterId, answer },
          about: member.order,
          undoes,
        }),
      );
  });
}

function declarations(member: Report): readonly Action[] {
  const skips = currentRows(member)
    .filter((row) => row.isPending && row.compensation === undefined)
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
        .flatMap(([, rows]) => trueAnswers(cause, rows))
        .map(({ answer, undoes }) => ({
          ...onInstance(member, `skip compensation ${answer}`, { kind: "skip", call, answer }),
          about: cause.order,
          undoes,
        })),
    ),
  );
  const mayAbandon =
    member.state?.status === "active" &&
    stepsUpTo(member.order.saga).some(({ isPivot }) => isPivot) &&
    !entriesOf(member).some(({ step }) => step.isPivot);
  const abandon = (answer?: "no-effect"): Action =>
    onInstance(member, "abandon pivot", { kind: "compensate", abandonPivot: true, answer });
  const hadNoEffect = effectsOf(member, currentRows(member).slice(-1)).length === 0;
  const abandonments = [abandon(), ...(hadNoEffect ? [abandon("no-effect")] : [])];
  return [...skips, ...answers, ...(mayAbandon ? abandonments : [])];
}
