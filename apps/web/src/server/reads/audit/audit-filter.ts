import { z } from "zod";

/** The audit log's filters, all of which appear in the page's URL. */
export const auditFilterSchema = z.object({
  actor: z.string().max(200).optional(),
  action: z.string().max(100).optional(),
  /** A substring of the subject, target, reason or outcome. */
  q: z.string().trim().max(1_024).optional(),
  /** The start of the time range, inclusive. */
  from: z.date().optional(),
  /** The end of the time range, exclusive. */
  before: z.date().optional(),
});

export type AuditFilter = z.infer<typeof auditFilterSchema>;
