import { sourceEntry } from "../../lib/role-scope.ts";
import type { Doors } from "./narrow-doors.ts";

/**
 * Reads what an action's input names as machines; null stands for work that is no machine's. It sees the input before the procedure
 * does, so it must read the very fields that the procedure goes by, and no others: one that is ignored there proves nothing.
 */
type MachinesOf = (
  doors: Doors,
  input: Readonly<Record<string, unknown>>,
) => Promise<readonly (string | null)[]>;

/** The columns of a dead letter that say which role may act on it. */
interface LetterOwner {
  readonly machineId: string | null;
  readonly source: string | null;
  readonly consumer: string | null;
}

const ofInstance: MachinesOf = async (_doors, { machineId }) => [textOf(machineId)];

const ofLetter: MachinesOf = (doors, { id }) => machinesOfLetters(doors, [id]);

/** Of letters by their ids, or of a frozen selection; of both if both are sent, since which one counts is for the procedure to say. */
const ofMeant: MachinesOf = async (doors, input) => {
  const { ids, selectionId } = input;
  const letters = ids === undefined ? [] : await machinesOfLetters(doors, ids);
  const selected = selectionId === undefined ? [] : await ofSelection(doors, input);
  return [...letters, ...selected];
};

const ofCause: MachinesOf = async ({ prisma }, { cause }) => {
  const machines = await prisma.deadLetter.groupBy({
    by: ["machineId", "source", "consumer"], // in the database: a cause may have a million letters
    where: { fingerprint: textOf(cause) ?? "" },
  });
  return machines.map(ownerOf);
};

const ofFilter: MachinesOf = async (_doors, { machine }) => [textOf(machine)];

/** A filter of dead letters matches a machine and a source of that name. */
const ofLetterFilter: MachinesOf = async ({ prisma }, { machine }) => {
  const name = textOf(machine);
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

/** Without a machine, a filter can still be limited to the dead letters of a dry run. */
const ofPreview: MachinesOf = (doors, input) =>
  input.machine === undefined && input.succeededIn !== undefined
    ? ofJob(doors, { id: input.succeededIn })
    : ofLetterFilter(doors, input);

const ofApproval: MachinesOf = async ({ pool }, { id }) =>
  machinesOfSelection(pool, "s.id = (SELECT target_id FROM sagascope.approval WHERE id = $1)", id);

/** What a person who may only see some machines may do, and how to know whose machine it is done to. Every other change is refused. */
const MACHINES_OF: Readonly<Record<string, MachinesOf>> = {
  "machines.verify": ofInstance,
  "operations.start": ofInstance,
  "operations.send": ofInstance,
  "operations.resume": ofInstance,
  "operations.skip": ofInstance,
  "operations.compensate": ofInstance,
  "operations.cancel": ofInstance,
  "operations.restart": ofInstance,
  "operations.rewind": ofInstance,
  "operations.migrate": ofInstance,
  "deadLetters.dryRun": ofLetter,
  "deadLetters.replay": ofLetter,
  "deadLetters.putBack": ofLetter,
  "deadLetters.resolve": ofLetter,
  "deadLetters.unseal": ofLetter,
  "deadLetters.editAndReplay": ofLetter,
  "deadLetters.archive": ofMeant,
  "deadLetters.restore": ofMeant,
  "deadLetters.assign": ofCause,
  "deadLetters.note": ofCause,
  "replayJobs.preview": ofPreview,
  "replayJobs.rehearse": ofSelection,
  "replayJobs.selectSucceeded": ofJob,
  "replayJobs.selectFailed": ofJob,
  "replayJobs.start": ofSelection,
  "replayJobs.change": ofJob,
  "instanceJobs.preview": ofFilter,
  "instanceJobs.selectFailed": ofJob,
  "instanceJobs.dryRun": ofSelection,
  "instanceJobs.start": ofSelection,
  "instanceJobs.change": ofJob,
  "instanceJobs.setPace": ofJob,
  "approvals.decideReplay": ofApproval,
  "approvals.decideOperate": ofApproval,
};

/** What a person keeps for themselves, or tries out on what they typed, which is no machine's. */
export const OWN_ACTIONS: ReadonlySet<string> = new Set([
  "places.pin",
  "places.visit",
  "settings.previewRedaction",
  "views.remove",
  "views.save",
]);

/** Changes that are told apart by machine. */
export const ACTIONS_BY_MACHINE: ReadonlySet<string> = new Set(Object.keys(MACHINES_OF));

/** Whether all that an action touches belongs to these machines. What touches nothing that is known, is refused like the rest. */
export async function isWithinMachines(
  doors: Doors,
  path: string,
  input: unknown,
  machines: readonly string[],
): Promise<boolean> {
  if (OWN_ACTIONS.has(path)) return true;
  const machinesOf = Object.hasOwn(MACHINES_OF, path) ? MACHINES_OF[path] : undefined;
  if (machinesOf === undefined || typeof input !== "object" || input === null) return false;
  const touched = await machinesOf(doors, input as Record<string, unknown>);
  return touched.length > 0 && touched.every((each) => each !== null && machines.includes(each));
}

/** What is no list of texts stands for nobody's letter. */
async function machinesOfLetters(
  { prisma }: Doors,
  ids: unknown,
): Promise<readonly (string | null)[]> {
  const wanted = Array.isArray(ids) ? ids.map(textOf) : [null];
  if (wanted.includes(null)) return [null];
  const letters = await prisma.deadLetter.findMany({
    where: { id: { in: wanted.filter((each) => each !== null) } },
    select: { machineId: true, source: true, consumer: true },
  });
  return letters.map(ownerOf);
}

async function machinesOfSelection(
  pool: Doors["pool"],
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
    [textOf(id)],
  );
  return rows.map(ownerOf);
}

function ownerOf({ machineId, source, consumer }: LetterOwner): string | null {
  return source === "external" && consumer !== null ? sourceEntry(consumer) : machineId;
}

function textOf(value: unknown): string | null {
  return typeof value === "string" ? value : null;
}
