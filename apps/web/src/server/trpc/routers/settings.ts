import {
  listPartitions,
  listRetention,
  postgresRetentionStore,
  RETAINED,
  type RetentionPolicy,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { env } from "../../env.ts";
import { getSealKeys } from "../../reads/settings/get-keys.ts";
import { listRedactionRules } from "../../reads/settings/list-redaction-rules.ts";
import {
  createPreviewRedactors,
  previewRedaction,
} from "../../reads/settings/preview-redaction.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";

const PAYLOAD_MAX = 262_144;
const NAME_MAX = 1_024;
const DAY_MS = 86_400_000;
const names = z.array(z.string().trim().min(1).max(100)).max(100);
const days = z.number().int().min(1).max(99_999).optional();

export const settingsRouter = router({
  /** The workers' retention policies, and the sizes of the time-partitioned tables. */
  retention: readProcedure().query(async ({ ctx }) => {
    const sql = fromPg(ctx.pool);
    const [policies, partitions] = await Promise.all([listRetention(sql), listPartitions(sql)]);
    return { policies, partitions };
  }),

  /** Preview what a policy, given in days, would delete now. */
  previewPurge: protectedProcedure("administer")
    .input(
      z.object({ events: days, history: days, instances: days, receipts: days, operations: days }),
    )
    .query(({ ctx, input }) => {
      const ages = RETAINED.flatMap((what) => {
        const kept = input[what];
        return kept === undefined ? [] : [[what, kept * DAY_MS] as const];
      });
      const policy: RetentionPolicy = Object.fromEntries(ages);
      return postgresRetentionStore(fromPgPool(ctx.pool)).preview(policy);
    }),

  /** Preview a payload's masking. It changes nothing, and is a mutation only to keep the payload out of URLs. */
  previewRedaction: protectedProcedure("view")
    .input(
      z.object({
        payload: z.string().max(PAYLOAD_MAX),
        by: z.discriminatedUnion("kind", [
          z.object({
            kind: z.literal("typed"),
            extraKeys: names,
            allowedKeys: names,
            emails: z.boolean(),
          }),
          z.object({ kind: z.literal("machine"), machineId: z.string().min(1).max(NAME_MAX) }),
          z.object({ kind: z.literal("shared") }),
        ]),
      }),
    )
    .mutation(async ({ ctx, input: { payload, by } }) =>
      previewRedaction(payload, await createPreviewRedactors(ctx.prisma, by)),
    ),

  /** The registered redaction rules, limited to the machines that the caller may see. */
  redactionRules: readProcedure().query(async ({ ctx }) => {
    const rules = await listRedactionRules(ctx.prisma);
    const machines = ctx.actor?.machines;
    return rules.filter(
      ({ machineId }) => !machines || machineId === undefined || machines.includes(machineId),
    );
  }),

  /** The state of current and former seal keys, without the keys themselves. */
  sealKeys: readProcedure("administer").query(({ ctx }) =>
    getSealKeys(ctx.prisma, env().SAGASCOPE_SEAL_KEYS),
  ),
});
