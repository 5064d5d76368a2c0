// Completed bookings, which customers undo and an operator refunds by hand while the faults strike.
import { postgresAccess } from "../engine/simulation/postgres-access.ts";
import { PROJECT } from "../engine/simulation/project.ts";
import { times } from "../engine/simulation/scenario.ts";
import type { Books, Charge } from "../engine/undo/bank/books.ts";
import { findWrongRefunds } from "../engine/undo/bank/judge.ts";
import type { Deployment } from "./deployment.ts";
import { awaitProgress } from "./progress.ts";

const OPERATOR = { project: PROJECT, actor: "operator", reason: "ticket 7", dryRun: false };
/** Each wave has one booking of each fate. */
const FATES = ["undone", "undoneByOperator", "refundedByHand", "kept"] as const;

type Fate = (typeof FATES)[number];

export interface Bookings {
  awaitCompletion(): Promise<void>;
  /** Undo two bookings, and refund the charge of a third by hand. */
  beforeFault(wave: number): Promise<void>;
  /** Repeat the undos, as callers do who have had no answer, and undo the rest of the third booking. */
  afterFault(wave: number): Promise<void>;
  /** Undo the bookings whose record had not been answered in `afterFault`. */
  finish(): Promise<void>;
  /** Call this once the work has drained. @returns the violations */
  check(): Promise<readonly string[]>;
}

export async function startBookings(
  deployment: Deployment,
  books: Books,
  waveCount: number,
): Promise<Bookings> {
  const { client, request, findCommand } = postgresAccess(deployment.pool);
  const subjectOf = (fate: Fate, wave: number) => `booking-${wave}-${fate}`;
  const all = times(waveCount, (wave) =>
    FATES.map((fate) => ({ fate, subject: subjectOf(fate, wave) })),
  ).flat();
  for (const [at, { subject }] of all.entries())
    await client.start("stay", subject, { cents: 100 + at });

  const statusOf = async (subject: string) => (await client.get("stay", subject))?.shownStatus;
  const undo = (subject: string) =>
    client.undo("stay", subject, { reason: "the customer cancelled", waitMs: 0 });
  const act = (subject: string, action: object) =>
    request({
      ...{ ...OPERATOR, kind: "instance", target: { machineId: "stay", subject } },
      action: action as never,
    });
  /** By subject, the commands that record a refund by hand, and whose booking is still to be undone. */
  const records = new Map<string, string>();
  const undoRecorded = async (): Promise<readonly string[]> => {
    for (const [subject, id] of records)
      if (!["waiting", "running"].includes(`${(await findCommand(id))?.status}`)) {
        records.delete(subject);
        await undo(subject);
      }
    return [...records.keys()].map((subject) => `the record of ${subject}`);
  };
  const listUnfinished = async (isFinished: (status: unknown) => boolean) => {
    const statuses = await Promise.all(all.map(({ subject }) => statusOf(subject)));
    return all.flatMap(({ subject }, at) => (isFinished(statuses[at]) ? [] : subject));
  };

  return {
    awaitCompletion: () =>
      awaitProgress(deployment, () => listUnfinished((status) => status === "completed")),
    async beforeFault(wave) {
      await undo(subjectOf("undone", wave));
      await act(subjectOf("undoneByOperator", wave), { kind: "undo" });
      const subject = subjectOf("refundedByHand", wave);
      const charge = books.unrefunded(subject).at(-1) as Charge;
      books.refundByHand(charge);
      records.set(
        subject,
        await act(subject, { kind: "record", entry: charge.key, answer: "undone" }),
      );
    },
    async afterFault(wave) {
      await undo(subjectOf("undone", wave));
      await act(subjectOf("undoneByOperator", wave), { kind: "undo" });
      await undoRecorded();
    },
    finish: () => awaitProgress(deployment, undoRecorded),
    async check() {
      const violations = [...findWrongRefunds(books)];
      for (const { fate, subject } of all) {
        const refunds = books.charges.flatMap((one) =>
          one.order === subject ? one.refunds.length : [],
        );
        const found = `${await statusOf(subject)}, with ${refunds.join(" and ")} refunds`;
        const wanted =
          fate === "kept" ? "completed, with 0 and 0 refunds" : "cancelled, with 1 and 1 refunds";
        if (found !== wanted) violations.push(`${subject} is ${found} of its two charges`);
      }
      return violations;
    },
  };
}
