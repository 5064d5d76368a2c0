import {
  archiveLetters,
  assignLetterGroup,
  assignSelection,
  getCause,
  listLetterGroups,
  listLetterSources,
  noteLetterGroup,
  purgeLetters,
} from "@sagascope/core/internal";
import { fromPg, fromPgPool } from "@sagascope/core/postgres";
import { z } from "zod";
import { getLetterCommand, runLetterCommand } from "../../operations/letter-command.ts";
import { unsealOriginal } from "../../operations/unseal-original.ts";
import { getLetter } from "../../reads/dead-letters/get-letter.ts";
import { getLetterSchema } from "../../reads/dead-letters/get-letter-schema.ts";
import { letterFilterSchema } from "../../reads/dead-letters/letter-filter.ts";
import { listCauses } from "../../reads/dead-letters/list-causes.ts";
import { listFacets } from "../../reads/dead-letters/list-facets.ts";
import { listLetterHistory } from "../../reads/dead-letters/list-letter-history.ts";
import { listLetters } from "../../reads/dead-letters/list-letters.ts";
import { protectedProcedure, readProcedure, router } from "../init.ts";
import {
  filterText,
  id,
  noEffect,
  note,
  optionalAnswer,
  optionalReason,
  optionalSeen,
  reason,
} from "../input-schemas.ts";

const PAGE_MAX = 100;
const GROUPS_MAX = 1_000;
const IDS_MAX = 10_000;
const NAME_MAX = 200;

const idInput = z.object({ id });
const commandInput = idInput.extend({ seen: optionalSeen });
const replayInput = commandInput.extend({ force: z.boolean().default(false), answer: noEffect });
const editInput = commandInput.extend({
  edit: z.array(z.unknown()).min(1).max(100),
  dryRun: z.boolean().default(true),
  reason: optionalReason,
  force: z.boolean().default(false),
});

/** Dead letters given by id or by a frozen selection. */
const targetInput = z.union([
  z.object({ ids: z.array(id).min(1).max(IDS_MAX) }),
  z.object({ selectionId: id, hash: z.string().length(64) }),
]);
const archiveInput = z.intersection(
  targetInput,
  z.object({
    dryRun: z.boolean().default(false),
    reason: optionalReason,
  }),
);

/** The input for assigning or annotating a cause. The reason is optional, and is stored if given. */
const triageInput = z.object({ cause: id, reason: optionalReason });

const listInput = z.object({
  filter: letterFilterSchema,
  cursor: z.string().max(300).optional(),
  limit: z.int().min(1).max(PAGE_MAX).default(50),
});

const sendInput = commandInput.extend({
  dryRun: z.boolean().default(true),
  reason: optionalReason,
  force: z.boolean().default(false),
});

export const deadLettersRouter = router({
  list: readProcedure()
    .input(listInput)
    .query(({ ctx, input: { filter, cursor, limit } }) =>
      listLetters(ctx.pool, filter, { cursor, limit }),
    ),

  /** The matching dead letters, grouped by cause. */
  causes: readProcedure()
    .input(z.object({ filter: letterFilterSchema }))
    .query(({ ctx, input }) => listCauses(ctx.pool, input.filter)),

  /** The number of matching dead letters, and the counts for other filter values. */
  facets: readProcedure()
    .input(z.object({ filter: letterFilterSchema }))
    .query(({ ctx, input }) => listFacets(ctx, input.filter, new Date())),

  get: readProcedure()
    .input(idInput)
    .query(({ ctx, input }) => getLetter(ctx, input.id)),

  history: readProcedure()
    .input(idInput)
    .query(({ ctx, input }) => listLetterHistory(ctx.prisma, input.id)),

  /** A command's status and result. */
  command: readProcedure()
    .input(idInput)
    .query(({ ctx, input }) => getLetterCommand(ctx.pool, ctx.actor, input.id)),

  /** Report what a replay would do now, without changing anything. */
  dryRun: protectedProcedure("dryRun")
    .input(replayInput)
    .mutation(({ ctx, input }) =>
      runLetterCommand(ctx, ctx.actor, {
        kind: "replay",
        dryRun: true,
        letterId: input.id,
        seen: input.seen,
        force: input.force,
        answer: input.answer,
      }),
    ),

  /** Process the dead letter again, once, with any earlier edit. */
  replay: protectedProcedure("replay")
    .input(replayInput.extend({ reason }))
    .mutation(({ ctx, input }) =>
      runLetterCommand(ctx, ctx.actor, {
        kind: "replay",
        dryRun: false,
        letterId: input.id,
        seen: input.seen,
        reason: input.reason,
        force: input.force,
        answer: input.answer,
      }),
    ),

  /**
   * Replay the original, and discard earlier edits. A dry run by default. It is not an option of `replay`, because an older
   * console would ignore the option.
   */
  replayOriginal: protectedProcedure("replay")
    .input(sendInput)
    .mutation(({ ctx, input: { id: letterId, ...request } }) =>
      runLetterCommand(ctx, ctx.actor, { kind: "replay", original: true, letterId, ...request }),
    ),

  /** Report whether `lookup` can ask the provider. It asks nothing. */
  dryRunLookup: protectedProcedure("dryRun")
    .input(commandInput)
    .mutation(({ ctx, input: { id: letterId, seen } }) =>
      runLetterCommand(ctx, ctx.actor, { kind: "lookup", dryRun: true, letterId, seen }),
    ),

  /** Ask the provider what became of a paused step, or of a call with an unknown outcome. */
  lookup: protectedProcedure("replay")
    .input(commandInput.extend({ reason }))
    .mutation(({ ctx, input: { id: letterId, ...request } }) =>
      runLetterCommand(ctx, ctx.actor, { kind: "lookup", dryRun: false, letterId, ...request }),
    ),

  /** Return an imported message to the queue it came from. A dry run by default. */
  putBack: protectedProcedure("replay")
    .input(sendInput)
    .mutation(({ ctx, input: { id: letterId, ...request } }) =>
      runLetterCommand(ctx, ctx.actor, { kind: "put-back", letterId, ...request }),
    ),

  /** Causes with their assignees, most recently seen first. */
  groups: readProcedure()
    .input(
      z.object({
        all: z.boolean().default(false),
        machine: filterText.optional(),
        limit: z.int().min(1).max(GROUPS_MAX).default(PAGE_MAX),
      }),
    )
    .query(({ ctx, input: { all, machine: consumer, limit } }) =>
      listLetterGroups(fromPg(ctx.pool), { state: all ? "all" : "open", consumer }, limit),
    ),

  /** The names of the declared dead-letter sources. */
  sources: readProcedure().query(({ ctx }) => listLetterSources(fromPg(ctx.pool))),

  /** A cause's assignee and notes. */
  care: readProcedure()
    .input(z.object({ cause: id }))
    .query(({ ctx, input }) => getCause(fromPg(ctx.pool), input.cause)),

  /** Assign every cause in a frozen selection. */
  assignSelection: protectedProcedure("resolve")
    .input(
      z.object({
        selectionId: id,
        hash: z.string().length(64),
        assignee: z.string().max(NAME_MAX).optional(),
        reason,
      }),
    )
    .mutation(({ ctx, input }) =>
      assignSelection(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    ),

  /** Assign a cause, or unassign it if `assignee` is omitted. */
  assign: protectedProcedure("resolve")
    .input(triageInput.extend({ assignee: z.string().max(NAME_MAX).optional() }))
    .mutation(({ ctx, input: { cause: fingerprint, ...triage } }) =>
      assignLetterGroup(fromPgPool(ctx.pool), { fingerprint, ...triage, actor: ctx.actor.email }),
    ),

  /** Add a note to a cause. */
  note: protectedProcedure("resolve")
    .input(triageInput.extend({ note }))
    .mutation(({ ctx, input: { cause: fingerprint, ...triage } }) =>
      noteLetterGroup(fromPgPool(ctx.pool), { fingerprint, ...triage, actor: ctx.actor.email }),
    ),

  /** Archive resolved dead letters. With `dryRun`, only list them. */
  archive: protectedProcedure("resolve")
    .input(archiveInput)
    .mutation(({ ctx, input }) =>
      archiveLetters(fromPgPool(ctx.pool), { ...input, kind: "archive", actor: ctx.actor.email }),
    ),

  /** Restore archived dead letters. */
  restore: protectedProcedure("resolve")
    .input(archiveInput)
    .mutation(({ ctx, input }) =>
      archiveLetters(fromPgPool(ctx.pool), { ...input, kind: "restore", actor: ctx.actor.email }),
    ),

  /**
   * Permanently delete one dead letter, or all resolved dead letters older than an age. Open dead letters are deleted
   * only if `unresolved` is set.
   */
  purge: protectedProcedure("administer")
    .input(
      z.object({
        id: id.optional(),
        olderThanMs: z.number().min(0).optional(),
        unresolved: z.boolean().default(false),
        dryRun: z.boolean().default(true),
        reason: optionalReason,
      }),
    )
    .mutation(({ ctx, input }) =>
      purgeLetters(fromPgPool(ctx.pool), { ...input, actor: ctx.actor.email }),
    ),

  /** Return masked fields' original values. The user, reason and fields are audited before anything is returned. */
  unseal: protectedProcedure("unseal")
    .input(idInput.extend({ reason, paths: z.array(z.string().max(1_024)).max(100).optional() }))
    .mutation(({ ctx, input }) => unsealOriginal(ctx.pool, ctx.actor, input)),

  /** Replay with edited data, as a new envelope caused by the original. A dry run by default. */
  editAndReplay: protectedProcedure("replayEdited")
    .input(editInput)
    .mutation(({ ctx, input: { id: letterId, edit, ...request } }) =>
      runLetterCommand(ctx, ctx.actor, {
        kind: "replay",
        letterId,
        edit: edit as never,
        ...request,
      }),
    ),

  /** Edit the original, and discard earlier edits. */
  editOriginalAndReplay: protectedProcedure("replayEdited")
    .input(editInput)
    .mutation(({ ctx, input: { id: letterId, edit, ...request } }) =>
      runLetterCommand(ctx, ctx.actor, {
        kind: "replay",
        letterId,
        edit: edit as never,
        original: true,
        ...request,
      }),
    ),

  /** The schema that the machine declares for a dead letter's event data. */
  schema: readProcedure()
    .input(idInput)
    .query(({ ctx, input }) => getLetterSchema(ctx, input.id)),

  /** Report what `resolve` would do. */
  dryRunResolve: protectedProcedure("resolve")
    .input(commandInput.extend({ answer: optionalAnswer }))
    .mutation(({ ctx, input: { id: letterId, ...request } }) =>
      runLetterCommand(ctx, ctx.actor, { kind: "resolve", dryRun: true, letterId, ...request }),
    ),

  /** Close a dead letter without a replay, because it was handled another way. */
  resolve: protectedProcedure("resolve")
    .input(commandInput.extend({ reason, answer: optionalAnswer }))
    .mutation(({ ctx, input }) =>
      runLetterCommand(ctx, ctx.actor, {
        kind: "resolve",
        answer: input.answer,
        dryRun: false,
        letterId: input.id,
        seen: input.seen,
        reason: input.reason,
      }),
    ),
});
