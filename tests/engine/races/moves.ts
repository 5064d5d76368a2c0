// The two sides of a race: operator commands, and the other writers.
import type { SuggestedRequest } from "../../../packages/core/src/operations/diagnosis/advice.ts";
import type { InstanceAction } from "../../../packages/core/src/operations/instances/instance-action.ts";
import type { BulkAction } from "../../../packages/core/src/operations/jobs/bulk-action.ts";
import { ANSWERS, type Answer } from "../../../packages/core/src/ports/ledger-entry.ts";
import { IS_PENDING } from "../../../packages/core/src/stores/postgres/effects/effect-row.ts";
import { freezeInstances } from "../../../packages/core/src/stores/postgres/replay-jobs/freeze-instances.ts";
import { freezeSelection } from "../../../packages/core/src/stores/postgres/replay-jobs/freeze-selection.ts";
import { startReplayJob } from "../../../packages/core/src/stores/postgres/replay-jobs/start-job.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { PROJECT } from "../simulation/project.ts";
import type { Family, Member } from "./stage.ts";

const BY = { project: PROJECT, actor: "operator", reason: "checked with the provider" };
const PENDING_CALLS = `SELECT FROM sagascope.effect e WHERE subject = ANY ($1) AND ${IS_PENDING}`;
const TIMERS = "SELECT FROM sagascope.timer WHERE subject = ANY ($1)";
const FIRE_TIMERS = "UPDATE sagascope.timer SET due_at = now() WHERE subject = ANY ($1)";

/** Set a move going. @returns the id of its command or job, if it has one */
export type Start = () => Promise<unknown>;

export interface Move {
  readonly name: string;
  /** Its name without a target. */
  readonly kind: string;
  /** For a command or a job: the command whose dry run must allow it. */
  readonly needs?: Command;
  /** For a service's answer: what it has decided. The answer may still be in flight when another move lands. */
  readonly decision?: "succeeds" | "declines";
  /** Whether a family in this trouble can meet the move. */
  readonly appliesTo?: (family: Family) => Promise<boolean>;
  /** Do what precedes the race, given the family as an operator sees it then. The workers run afterwards. */
  prepare(family: Family, members: readonly Member[]): Promise<Start>;
}

export interface Command extends Move {
  readonly isAtParent: boolean;
  /** Undefined if the family has no such target. */
  requestFor(members: readonly Member[]): SuggestedRequest | undefined;
}

type Build = (member: Member) => SuggestedRequest | undefined;

const onLetter =
  (kind: "replay" | "resolve" | "lookup", answer?: Answer): Build =>
  ({ letters: [letter] }) =>
    letter && { kind, target: { letterId: letter.id }, ...(answer && { answer }) };

const onInstance =
  (action: InstanceAction): Build =>
  ({ order: { saga, subject } }) => ({
    kind: "instance",
    target: { machineId: saga.name, subject },
    action,
  });

/** The commands that a job can issue too. */
const IN_BULK: Readonly<Record<string, Build>> = {
  replay: onLetter("replay"),
  resolve: onLetter("resolve"),
  lookup: onLetter("lookup"),
  resume: onInstance({ kind: "resume" }),
  compensate: onInstance({ kind: "compensate" }),
  cancel: onInstance({ kind: "cancel" }),
  retry: onInstance({ kind: "retry" }),
  restart: onInstance({ kind: "restart" }),
  undo: onInstance({ kind: "undo" }),
};

const BUILDS: Readonly<Record<string, Build>> = {
  ...IN_BULK,
  skip: onInstance({ kind: "skip" }),
  record: onInstance({ kind: "record", entry: "charge", answer: "undone" }),
  "record an earlier step": onInstance({ kind: "record", entry: "reserve", answer: "undone" }),
  "abandon pivot": onInstance({ kind: "compensate", abandonPivot: true, answer: "no-effect" }),
  ...Object.fromEntries(
    ANSWERS.flatMap((answer) => [
      [`resolve ${answer}`, onLetter("resolve", answer)],
      [`skip ${answer}`, onInstance({ kind: "skip", answer })],
    ]),
  ),
};

export function request({ stage }: Family, command: SuggestedRequest, dryRun = false) {
  return stage.backend.request({ ...command, ...BY, dryRun });
}

/** Each command, aimed at the saga in trouble and at its parent. */
export const COMMANDS: readonly Command[] = [false, true].flatMap((isAtParent) =>
  Object.entries(BUILDS).map(([kind, build]): Command => {
    const command: Command = {
      name: isAtParent ? `${kind} at the parent` : kind,
      kind,
      isAtParent,
      get needs() {
        return command;
      },
      requestFor(members) {
        const member = members.at(isAtParent ? -2 : -1);
        return member && build(member);
      },
      prepare: async (family, members) => () =>
        request(family, command.requestFor(members) as SuggestedRequest),
    };
    return command;
  }),
);

export function commandNamed(name: string): Command {
  return COMMANDS.find((command) => command.name === name) as Command;
}

function lateAnswer(kind: string, isRefund: boolean, behaviour: "succeeds" | "declines"): Move {
  return {
    name: kind,
    kind,
    decision: behaviour,
    // A provider decides once per key.
    appliesTo: async ({ account: { queued } }) =>
      queued?.isCompensation === isRefund &&
      !queued.pendingKey &&
      (queued.decided() ?? behaviour) === behaviour,
    prepare:
      async ({ account: { queued } }) =>
      async () => {
        await queued?.decide(behaviour);
        await queued?.answer();
      },
  };
}

/** An operator has asked the provider before the race, and the move is the provider's answer. */
function finding(found: string, behaviour?: "succeeds" | "declines"): Move {
  const lookup = commandNamed("lookup");
  return {
    name: `finding ${found}`,
    kind: `finding ${found}`,
    needs: lookup,
    async prepare(family, members) {
      const { account } = family;
      if (behaviour) await account.queued?.decide(behaviour);
      const id = await (await lookup.prepare(family, members))();
      return async () => {
        account.asked?.();
        return id;
      };
    },
  };
}

function wake({ stage, root }: Family): Promise<void> {
  return stage.backend.client.wake(root.saga.name, root.subject);
}

async function isPending(family: Family): Promise<boolean> {
  return (await queryFamily(family, PENDING_CALLS)).rows.length > 0;
}

/** The bank has applied a pending call, and the move is its webhook. */
const HINT: Move = {
  name: "hint",
  kind: "hint",
  appliesTo: isPending,
  async prepare(family) {
    await family.account.queued?.decide("succeeds");
    return () => wake(family);
  },
};

/** A hint has started the lookup of a pending call before the race, and the move is the provider's answer. */
function decision(found: string, behaviour?: "succeeds" | "declines"): Move {
  return {
    name: `pending call found ${found}`,
    kind: `pending call found ${found}`,
    appliesTo: isPending,
    async prepare(family) {
      if (behaviour) await family.account.queued?.decide(behaviour);
      await wake(family);
      return async () => family.account.asked?.();
    },
  };
}

/** Only this family's timers are brought forward, because all families share the clock. */
const TIMER: Move = {
  name: "timer",
  kind: "timer",
  appliesTo: async (family) => (await queryFamily(family, TIMERS)).rows.length > 0,
  prepare: async (family) => () => queryFamily(family, FIRE_TIMERS).then(() => undefined),
};

function queryFamily(family: Family, text: string) {
  const { backend, ordersOf } = family.stage;
  return backend.pool.query(text, [ordersOf(family).map(({ subject }) => subject)]);
}

function job(command: Command): Move {
  return {
    name: `job to ${command.name}`,
    kind: "job",
    needs: command,
    async prepare({ stage }, members) {
      const sql = fromPgPool(stage.backend.pool);
      const one = command.requestFor(members) as SuggestedRequest;
      const revision = members.at(command.isAtParent ? -2 : -1)?.revision ?? 0;
      const { id: selectionId, hash } = await (one.kind === "instance"
        ? freezeInstances(sql, {
            ...BY,
            machineId: one.target.machineId,
            action: one.action as BulkAction,
            targets: [{ subject: one.target.subject, revision }],
            filter: {},
          })
        : freezeSelection(sql, {
            ...BY,
            purpose: one.kind as "replay",
            filter: { ids: [one.target.letterId] },
          }));
      return () => startReplayJob(sql, { ...BY, selectionId, hash, dryRun: false });
    },
  };
}

/** The writers other than a second command or a job. */
export const WRITERS: readonly Move[] = [
  lateAnswer("late success", false, "succeeds"),
  lateAnswer("late refusal", false, "declines"),
  lateAnswer("late refund", true, "succeeds"),
  lateAnswer("late refused refund", true, "declines"),
  finding("applied", "succeeds"),
  finding("refused", "declines"),
  finding("nothing"),
  HINT,
  decision("applied", "succeeds"),
  decision("refused", "declines"),
  decision("pending"),
  TIMER,
];

export const JOBS: readonly Move[] = COMMANDS.filter(({ kind }) => kind in IN_BULK).map(job);
