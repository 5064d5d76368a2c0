import {
  diagnoseSubject,
  readRetryTest,
  readStory,
  type Story,
  shownEnvelopesOf,
  withRejections,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { nameObserved } from "../observers/name-observed.ts";
import { withParent } from "../observers/with-parent.ts";

type Report = Awaited<ReturnType<typeof diagnoseSubject>>;

/** A subject's story, with what the map needs to draw it. `subject` began the story; `diagnosis` is that of the subject that was asked for. */
export interface SubjectPath
  extends Pick<Story, "subject" | "correlationId" | "isCut">,
    Pick<Report, "diagnosis" | "choices" | "unrecorded">,
    Pick<NonNullable<Report["story"]>, "instances" | "letters" | "hasExpired"> {
  /** `service` is the observed or imported service that sent the envelope. */
  readonly envelopes: readonly (Story["envelopes"][number] & {
    readonly service: string | null;
    readonly isRetry?: true;
  })[];
}

/** @param machineId - says which is meant, if several things have the same number */
export async function getSubjectPath(
  { pool, prisma }: { readonly pool: pg.Pool; readonly prisma: PrismaClient },
  subject: string,
  machineId?: string,
): Promise<SubjectPath> {
  const sql = fromPg(pool);
  const first = await readStory(sql, subject, machineId);
  const report = await diagnoseSubject(sql, subject, { machineId, story: first });
  // The report on an ambiguous number is that of its first choice, so the envelopes must be too.
  const story = report.choices
    ? await readStory(sql, subject, report.choices[0]?.machineId)
    : first;
  const nameSender = await nameObserved(
    prisma,
    story.envelopes.map(({ topic }) => topic),
  );
  const isRetry = await readRetryTest(sql, story.subject);
  return {
    subject: story.subject,
    correlationId: story.correlationId,
    isCut: story.isCut,
    hasExpired: report.story?.hasExpired ?? false,
    diagnosis: report.diagnosis,
    ...(report.choices && { choices: report.choices }),
    ...(report.unrecorded && { unrecorded: report.unrecorded }),
    instances: report.story?.instances ?? [],
    letters: report.story?.letters ?? [],
    envelopes: withRejections(shownEnvelopesOf(story), report.story?.letters ?? [])
      .map(withParent)
      .map((one) => ({
        ...one,
        service: nameSender(one),
        ...(isRetry(one) && { isRetry: true as const }),
      })),
  };
}
