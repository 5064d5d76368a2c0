import type { Prisma } from "@sagascope/database";
import { z } from "zod";
import { escapeLike } from "../search/subject-patterns.ts";

/** The audit log's filters, all of which appear in the page's URL. */
export const auditFilterSchema = z.object({
  actor: z.string().max(200).optional(),
  action: z.string().max(100).optional(),
  /** A substring of the target, reason or outcome. */
  q: z.string().trim().max(1_024).optional(),
  /** The start of the time range, inclusive. */
  from: z.date().optional(),
  /** The end of the time range, exclusive. */
  before: z.date().optional(),
});

export type AuditFilter = z.infer<typeof auditFilterSchema>;

export function whereOf({
  actor,
  action,
  q,
  from,
  before,
}: AuditFilter): Prisma.AuditEntryWhereInput {
  const part = { contains: q && escapeLike(q), mode: "insensitive" } as const;
  return {
    ...(actor && { actor }),
    ...(action && { action }),
    ...((from || before) && { at: { gte: from, lt: before } }),
    ...(q && { OR: [{ target: part }, { reason: part }, { outcome: part }] }),
  };
}
