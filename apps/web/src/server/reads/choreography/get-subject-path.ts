import { diagnoseSubject, readStory, type Story } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { nameObserved } from "../observers/name-observed.ts";
import { withParent } from "../observers/with-parent.ts";

type Report = Awaited<ReturnType<typeof diagnoseSubject>>;

/** A subject's story, with what the map needs to draw it. */
export interface SubjectPath
  extends Pick<Story, "subject" | "correlationId" | "isCut">,
    Pick<Report, "diagnosis">,
    Pick<NonNullable<Report["story"]>, "instances" | "letters"> {
  /** `service` is the observed or imported service that sent the envelope. */
  readonly envelopes: readonly (Story["envelopes"][number] & { readonly service: string | null })[];
}

export async function getSubjectPath(
  { pool, prisma }: { readonly pool: pg.Pool; readonly prisma: PrismaClient },
  subject: string,
): Promise<SubjectPath> {
  const sql = fromPg(pool);
  const story = await readStory(sql, subject);
  const [report, nameSender] = await Promise.all([
    diagnoseSubject(sql, story.subject, { story }),
    nameObserved(
      prisma,
      story.envelopes.map(({ topic }) => topic),
    ),
  ]);
  return {
    subject: story.subject,
    correlationId: story.correlationId,
    isCut: story.isCut,
    diagnosis: report.diagnosis,
    instances: report.story?.instances ?? [],
    letters: report.story?.letters ?? [],
    envelopes: story.envelopes.map(withParent).map((one) => ({ ...one, service: nameSender(one) })),
  };
}
