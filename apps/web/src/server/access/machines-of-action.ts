import { listServices, servicesNamed } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { sourceEntry } from "../../lib/role-scope.ts";
import { causeCondition } from "../reads/instances/instance-filter.ts";
import type { DatabaseHandles } from "./narrow-database.ts";

/**
 * Finds the machines that an action's input refers to; null stands for work that belongs to no machine. This runs
 * before the procedure parses the input, so it must read exactly the fields that the procedure uses. Otherwise a caller
 * could pass the check with a field that the procedure ignores.
 */
type MachinesOf = (
  db: DatabaseHandles,
  input: Readonly<Record<string, unknown>>,
) => Promise<readonly (string | null)[]>;

/** The columns of a dead letter that determine which roles may act on it. */
interface LetterOwner {
  readonly machineId: string | null;
  readonly source: string | null;
  readonly consumer: string | null;
}

const ofInstance: MachinesOf = async (_db, { machineId }) => [stringOrNull(machineId)];

const ofLetter: MachinesOf = (db, { id }) => machinesOfLetters(db, [id]);

/**
 * The machines of dead letters given by id or by frozen selection. If the input has both, both are checked, because the
 * procedure decides which to use.
 */
const ofIdsOrSelection: MachinesOf = async (db, input) => {
  const { ids, selectionId } = input;
  const letters = ids === undefined ? [] : await machinesOfLetters(db, ids);
  const selected = selectionId === undefined ? [] : await ofSelection(db, input);
  return [...letters, ...selected];
};

const ofCause: MachinesOf = async ({ prisma }, { cause }) => {
  // Group in the database, since a cause may have a million dead letters.
  const machines = await prisma.$queryRaw<Parameters<typeof ownerOf>[0][]>`
    SELECT DISTINCT machine_id AS "machineId", source, consumer FROM sagascope.dead_letter
    WHERE ${causeCondition(stringOrNull(cause) ?? "")}`;
  return machines.map(ownerOf);
};

const ofFilter: MachinesOf = async (_db, { machine }) => [stringOrNull(machine)];

/**
 * The owners that a dead-letter filter refers to. Its `machine` field matches both a machine and a dead-letter source
 * of that name.
 */
const ofLetterFilter: MachinesOf = async ({ prisma }, { machine }) => {
  const name = stringOrNull(machine);
  if (name === null) return [null];
  const has = async (where: { machineId: string } | { source: string; consumer: string }) =>
    (await prisma.deadLetter.findFirst({ where, select: { id: true } })) !== null;
  if (!(await has({ source: "external", consumer: name }))) return [name];
  return (await has({ machineId: name })) ? [name, sourceEntry(name)] : [sourceEntry(name)];
};

const ofSelection: MachinesOf = async ({ pool }, { selectionId }) =>
  machinesOfSelection(pool, "s.id = $1", selectionId);

const ofJob: MachinesOf = async ({ pool }, { id }) =>
  machinesOfSelection(
    pool,
    "s.no = (SELECT selection_no FROM sagascope.replay_job WHERE id = $1)",
    id,
  );

/**
 * The machines of a selection preview. A selected dead letter matches every field of the filter, so it is enough to
 * check one field that limits the owners: `machine`, the dry-run job `succeededIn`, or `ids`.
 */
const ofPreview: MachinesOf = (db, input) => {
  if (input.machine !== undefined) return ofLetterFilter(db, input);
  if (input.succeededIn !== undefined) return ofJob(db, { id: input.succeededIn });
  return machinesOfLetters(db, input.ids);
};

const ofApproval: MachinesOf = async ({ pool }, { id }) =>
  machinesOfSelection(pool, "s.id = (SELECT target_id FROM sagascope.approval WHERE id = $1)", id);

/** A named limit or a relay belongs to no machine. */
const ofService: MachinesOf = async ({ pool }, { name, project }) => {
  const wanted = { name: stringOrNull(name) ?? "", project: stringOrNull(project) ?? undefined };
  return servicesNamed(await listServices(fromPg(pool)), wanted).map(({ machineId }) => machineId);
};

/**
 * The mutations that a machine-limited role may call, and how to find the machines that each one affects. All other
 * mutations are refused. `deadLetters.assignSelection` is omitted because it assigns whole causes, which may include
 * dead letters outside the selection.
 */
const MACHINES_OF: Readonly<Record<string, MachinesOf>> = {
  "machines.verify": ofInstance,
  "operations.start": ofInstance,
  "operations.send": ofInstance,
  "operations.resume": ofInstance,
  "operations.retry": ofInstance,
  "operations.skip": ofInstance,
  "operations.record": ofInstance,
  "operations.compensate": ofInstance,
  "operations.undo": ofInstance,
  "operations.terminate": ofInstance,
  "operations.cancel": ofInstance,
  "operations.restart": ofInstance,
  "operations.rewind": ofInstance,
  "operations.migrate": ofInstance,
  "instances.note": ofInstance,
  "deadLetters.dryRun": ofLetter,
  "deadLetters.replay": ofLetter,
  "deadLetters.dryRunLookup": ofLetter,
  "deadLetters.lookup": ofLetter,
  "deadLetters.putBack": ofLetter,
  "deadLetters.dryRunResolve": ofLetter,
  "deadLetters.resolve": ofLetter,
  "deadLetters.unseal": ofLetter,
  "deadLetters.editAndReplay": ofLetter,
  "deadLetters.editOriginalAndReplay": ofLetter,
  "deadLetters.replayOriginal": ofLetter,
  "deadLetters.archive": ofIdsOrSelection,
  "deadLetters.restore": ofIdsOrSelection,
  "deadLetters.assign": ofCause,
  "deadLetters.note": ofCause,
  "replayJobs.preview": ofPreview,
  "replayJobs.rehearse": ofSelection,
  "replayJobs.selectSucceeded": ofJob,
  "replayJobs.selectFailed": ofJob,
  "replayJobs.start": ofSelection,
  "replayJobs.resolve": ofSelection,
  "replayJobs.withAnswer": ofSelection,
  "replayJobs.change": ofJob,
  "replayJobs.setPace": ofJob,
  "instanceJobs.preview": ofFilter,
  "instanceJobs.selectFailed": ofJob,
  "instanceJobs.selectSucceeded": ofJob,
  "instanceJobs.dryRun": ofSelection,
  "instanceJobs.start": ofSelection,
  "instanceJobs.change": ofJob,
  "instanceJobs.setPace": ofJob,
  "services.pause": ofService,
  "services.resume": ofService,
  "approvals.decideReplay": ofApproval,
  "approvals.decideResolve": ofApproval,
  "approvals.decideOperate": ofApproval,
};

/** Actions that belong to no machine: they save personal preferences or preview the user's own input. */
export const OWN_ACTIONS: ReadonlySet<string> = new Set([
  "places.pin",
  "places.visit",
  "settings.previewRedaction",
  "views.remove",
  "views.save",
]);

/** Mutations that can be authorized per machine. */
export const ACTIONS_BY_MACHINE: ReadonlySet<string> = new Set(Object.keys(MACHINES_OF));

/**
 * Whether everything that an action affects belongs to `machines`. Also false if none of the action's targets can be
 * found.
 */
export async function isWithinMachines(
  db: DatabaseHandles,
  path: string,
  input: unknown,
  machines: readonly string[],
): Promise<boolean> {
  if (OWN_ACTIONS.has(path)) return true;
  const machinesOf = Object.hasOwn(MACHINES_OF, path) ? MACHINES_OF[path] : undefined;
  if (machinesOf === undefined || typeof input !== "object" || input === null) return false;
  const touched = await machinesOf(db, input as Record<string, unknown>);
  return touched.length > 0 && touched.every((each) => each !== null && machines.includes(each));
}

/** Whether an action selects dead letters by a filter that does not limit their owners. */
export function lacksMachineFilter(path: string, input: unknown): boolean {
  const { machine, succeededIn, ids } = (input ?? {}) as Readonly<Record<string, unknown>>;
  return path === "replayJobs.preview" && (machine ?? succeededIn ?? ids) === undefined;
}

/**
 * The owners of the dead letters with these ids. Returns `[null]`, which is always refused, if `ids` is not an array of
 * strings.
 */
async function machinesOfLetters(
  { prisma }: DatabaseHandles,
  ids: unknown,
): Promise<readonly (string | null)[]> {
  const wanted = Array.isArray(ids) ? ids.map(stringOrNull) : [null];
  if (wanted.includes(null)) return [null];
  const letters = await prisma.deadLetter.findMany({
    where: { id: { in: wanted.filter((each) => each !== null) } },
    select: { machineId: true, source: true, consumer: true },
  });
  return letters.map(ownerOf);
}

async function machinesOfSelection(
  pool: DatabaseHandles["pool"],
  condition: string,
  id: unknown,
): Promise<readonly (string | null)[]> {
  const { rows } = await pool.query<LetterOwner>(
    `SELECT DISTINCT d.machine_id AS "machineId", d.source, d.consumer
     FROM sagascope.letter_selection s
     JOIN sagascope.letter_selection_item i ON i.selection_no = s.no
     JOIN sagascope.dead_letter d ON d.id = i.letter_id
     WHERE ${condition}
     UNION SELECT s.machine_id, NULL, NULL FROM sagascope.letter_selection s WHERE s.machine_id IS NOT NULL AND ${condition}`,
    [stringOrNull(id)],
  );
  return rows.map(ownerOf);
}

function ownerOf({ machineId, source, consumer }: LetterOwner): string | null {
  return source === "external" && consumer !== null ? sourceEntry(consumer) : machineId;
}

function stringOrNull(value: unknown): string | null {
  return typeof value === "string" ? value : null;
}
