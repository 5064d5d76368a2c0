import {
  arePagesPublic,
  DOCUMENT_BYTES_MAX,
  deleteImportedDocument,
  setPagesPublic,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { importService } from "../../documents/import-service.ts";
import { getChanges } from "../../reads/asyncapi/get-changes.ts";
import { getDocument, getMessageExample } from "../../reads/asyncapi/get-document.ts";
import { getEventType } from "../../reads/asyncapi/get-event-type.ts";
import { listDocuments } from "../../reads/asyncapi/list-documents.ts";
import { listEventTypes } from "../../reads/asyncapi/list-event-types.ts";
import { listGeneratedTypes } from "../../reads/asyncapi/list-generated-types.ts";
import { listTraffic } from "../../reads/asyncapi/list-traffic.ts";
import { validateDocument } from "../../reads/asyncapi/validate-document.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";

const subject = z.object({
  kind: z.enum(["machine", "system", "import"]),
  name: z.string().min(1).max(200),
});
const key = subject.extend({ documentId: z.int32().optional() });

export const asyncapiRouter = router({
  list: readProcedure().query(({ ctx }) => listDocuments(ctx)),

  /** A document's current version, or a given one. */
  get: readProcedure()
    .input(key)
    .query(({ ctx, input }) => getDocument(ctx, input)),

  /** A validated example of one of a document's messages. */
  example: readProcedure()
    .input(key.extend({ message: z.string().min(1).max(2_000) }))
    .query(({ ctx, input }) => getMessageExample(ctx, input)),

  /**
   * Whether the document is valid AsyncAPI. Separate from `get`, since a process's first validation takes a second or
   * two.
   */
  validity: readProcedure()
    .input(key)
    .query(async ({ ctx, input }) => validateDocument((await getDocument(ctx, input)).json)),

  /** Changes since the previous version, or since a given one. */
  changes: readProcedure()
    .input(key.extend({ sinceId: z.int32().optional() }))
    .query(({ ctx, input }) => getChanges(ctx.pool, input)),

  /** Received and sent message counts, with examples. */
  traffic: readProcedure()
    .input(subject)
    .query(({ ctx, input }) => listTraffic(ctx, input.kind, input.name)),

  /** The names of all event types. */
  types: readProcedure().query(({ ctx }) => listEventTypes(ctx.prisma)),

  /** The event types that the engine generates and that nothing consumes. */
  generatedTypes: readProcedure().query(({ ctx }) =>
    listGeneratedTypes(ctx.prisma, ctx.actor.machines !== undefined),
  ),

  /** One event type across all documents. Callers share a result only if their roles have the same machines. */
  eventType: readProcedure()
    .input(z.object({ type: z.string().min(1).max(2_000) }))
    .query(({ ctx, input }) => getEventType(ctx, input.type, ctx.actor.machines !== undefined)),

  /** Import an external service's document. */
  import: protectedProcedure("administer")
    .input(
      z.object({
        text: z.string().max(DOCUMENT_BYTES_MAX),
        name: z.string().trim().max(100).optional(),
        isNew: z.boolean().optional(),
      }),
    )
    .mutation(async ({ ctx, input }) => {
      const answer = await importService(ctx.pool, ctx.actor, input);
      ctx.reads.clear();
      return answer;
    }),

  /** Delete all versions of a service's imported document. */
  forget: protectedProcedure("administer")
    .input(z.object({ name: z.string().min(1).max(200) }))
    .mutation(async ({ ctx, input }) => {
      const versions = await deleteImportedDocument(
        fromPgPool(ctx.pool),
        input.name,
        ctx.actor.email,
      );
      ctx.reads.clear();
      return { versions };
    }),

  /** Whether the documents can be read without signing in. */
  isPublic: readProcedure().query(({ ctx }) => arePagesPublic(fromPg(ctx.pool))),

  setPublic: protectedProcedure("administer")
    .input(z.object({ isPublic: z.boolean() }))
    .mutation(async ({ ctx, input }) => {
      await setPagesPublic(fromPgPool(ctx.pool), input.isPublic, ctx.actor.email);
      ctx.reads.clear();
    }),
});
