import { findSavedPreview, noteInstance } from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { getChart } from "../../reads/charts/get-chart.ts";
import { listMachines } from "../../reads/charts/list-machines.ts";
import { listVersions } from "../../reads/charts/list-versions.ts";
import { compareContexts } from "../../reads/instances/compare-contexts.ts";
import { mayAwaitIndexing, readFieldValues } from "../../reads/instances/field-values.ts";
import { getInstance } from "../../reads/instances/get-instance.ts";
import { getStep } from "../../reads/instances/get-step.ts";
import { instanceFilterSchema } from "../../reads/instances/instance-filter.ts";
import { listCalls } from "../../reads/instances/list-calls.ts";
import { listFacets } from "../../reads/instances/list-facets.ts";
import { listHistory } from "../../reads/instances/list-history.ts";
import { listInstances } from "../../reads/instances/list-instances.ts";
import { listLetters } from "../../reads/instances/list-letters.ts";
import { listSearchableFields } from "../../reads/instances/searchable-fields.ts";
import { getSagaRun } from "../../reads/sagas/get-saga-run.ts";
import { getSagaStep } from "../../reads/sagas/get-saga-step.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import { id, note, optionalReason } from "../input-schemas.ts";

const PAGE_MAX = 100;
const SKIP_MAX = 10_000;

const keySchema = z.object({
  machineId: z.string().min(1).max(200),
  subject: z.string().min(1).max(1_024),
});

/** A revision or chart id, limited to the 32-bit range of its database column. */
const rowNumber = z.int32().min(1);

const momentSchema = keySchema.extend({ revision: rowNumber.optional() });

const listInput = z.object({
  filter: instanceFilterSchema,
  order: z.enum(["newest", "oldest"]).default("newest"),
  cursor: keySchema.extend({ at: z.iso.datetime() }).optional(),
  limit: z.int().min(1).max(PAGE_MAX).default(50),
});

export const instancesRouter = router({
  list: readProcedure()
    .input(listInput)
    .query(async ({ ctx, input: { filter, ...page } }) => {
      const found = await listInstances(ctx.prisma, filter, { ...page, cursor: page.cursor });
      const valuesOf = await readFieldValues(ctx.prisma, found.rows);
      const rows = found.rows.map((row) => ({ ...row, fields: valuesOf(row) }));
      return { ...found, rows, isIndexing: mayAwaitIndexing(rows) };
    }),

  /** For each value of each filter, the number of matches together with the other filters. */
  facets: readProcedure()
    .input(z.object({ filter: instanceFilterSchema }))
    .query(({ ctx, input }) => listFacets(ctx.prisma, input.filter)),

  /** The saved preview that the `preview` filter refers to; null if it has expired. */
  savedPreview: readProcedure()
    .input(z.object({ id }))
    .query(async ({ ctx, input }) => (await findSavedPreview(fromPg(ctx.pool), input.id)) ?? null),

  get: readProcedure()
    .input(keySchema)
    .query(({ ctx, input }) => getInstance(ctx.prisma, input.machineId, input.subject)),

  /** Add a note to an instance. It needs the same permission as a note on a cause. */
  note: protectedProcedure("resolve")
    .input(keySchema.extend({ note, reason: optionalReason }))
    .mutation(({ ctx, input }) =>
      noteInstance(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    ),

  /** A saga by its declared steps: their statuses, effects and times. */
  saga: readProcedure()
    .input(keySchema)
    .query(({ ctx, input }) => getSagaRun(ctx.prisma, input)),

  /** The input, result, keys, errors and items of one step of a saga. */
  sagaStep: readProcedure()
    .input(
      keySchema.extend({
        step: z.string().min(1).max(200),
        item: z.int32().min(0).optional(),
        skip: z.int32().min(0).default(0),
        limit: z.int().min(1).max(PAGE_MAX).default(10),
      }),
    )
    .query(({ ctx, input }) => getSagaStep(ctx.prisma, input)),

  /** An instance's newest steps, or those before a revision. */
  history: readProcedure()
    .input(keySchema.extend({ before: rowNumber.optional() }))
    .query(({ ctx, input }) =>
      listHistory(ctx.prisma, input.machineId, input.subject, input.before),
    ),

  /** The service calls before a given call. */
  calls: readProcedure()
    .input(keySchema.extend({ before: z.string().regex(/^\d{1,18}$/) }))
    .query(({ ctx, input }) =>
      listCalls(ctx.prisma, input.machineId, input.subject, BigInt(input.before)),
    ),

  /** The dead letters of an instance and its conversation, after the first `skip`. */
  letters: readProcedure()
    .input(
      keySchema.extend({
        correlationId: z.string().min(1).max(1_024),
        skip: z.int().min(0).max(SKIP_MAX),
      }),
    )
    .query(({ ctx, input: { skip, ...of } }) => listLetters(ctx.prisma, of, skip)),

  /** The instance as it was right after a step: time travel. */
  step: readProcedure()
    .input(keySchema.extend({ revision: rowNumber }))
    .query(({ ctx, input }) => getStep(ctx.prisma, input)),

  /** A chart version. It is immutable, so clients may cache it. */
  chart: readProcedure()
    .input(z.object({ chartId: rowNumber }))
    .query(({ ctx, input }) => getChart(ctx.prisma, input.chartId)),

  /** The differences between two instances' contexts. */
  contextDifference: readProcedure()
    .input(z.object({ first: momentSchema, second: momentSchema }))
    .query(({ ctx, input }) => compareContexts(ctx.prisma, input.first, input.second)),

  versions: readProcedure()
    .input(z.object({ machineId: keySchema.shape.machineId }))
    .query(({ ctx, input }) => listVersions(ctx.prisma, input.machineId)),

  /** The searchable fields of machines and observers. */
  fields: readProcedure().query(({ ctx }) => listSearchableFields(ctx.prisma)),

  /** The registered machines. */
  machines: readProcedure().query(({ ctx }) => listMachines(ctx.prisma)),
});
