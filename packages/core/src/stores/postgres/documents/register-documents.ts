import { type DocumentRecord, documentRecord } from "../../../asyncapi/document-record.ts";
import type { Chart } from "../../../charts/chart.ts";
import { parseChart } from "../../../charts/parse-chart.ts";
import type { JsonObject } from "../../../kernel/json.ts";
import type { ChartRecord } from "../../../ports/records.ts";
import { machineIdOf, type Project } from "../../../projects/define-project.ts";
import { machineDocumentOf, systemDocumentOf } from "../../../projects/project-documents.ts";
import type { Sql } from "../sql.ts";
import { listUndocumented } from "./list-undocumented.ts";
import { writeDocument } from "./write-document.ts";

const LIST_KEYS = `SELECT name, key_from AS "keyFrom" FROM sagascope.topic WHERE key_from IS NOT NULL`;

/** The AsyncAPI documents generated from a project's current charts, before they are stored. */
export interface BuiltDocuments {
  /** The project, with the topic keys that the documents describe. */
  readonly project: Project;
  /** In the order of the project's machines. */
  readonly machines: readonly JsonObject[];
  readonly system: DocumentRecord;
}

/** Call this outside a transaction. A large project takes seconds, and PostgreSQL ends a transaction that is idle for long. */
export async function buildDocuments(sql: Sql, declared: Project): Promise<BuiltDocuments> {
  return documentsOf(await withStoredKeys(sql, declared));
}

function documentsOf(project: Project): BuiltDocuments {
  return {
    project,
    machines: project.machines.map((machine) => machineDocumentOf(project, machine)),
    system: documentRecord("system", project.name, systemDocumentOf(project)),
  };
}

/**
 * Store a project's documents: one for each machine's current chart, one for the whole system, and one for each older
 * chart version that has none yet, using the current routes.
 *
 * @param built - used unless a topic's key has changed since
 */
export async function registerDocuments(
  sql: Sql,
  declared: Project,
  charts: readonly ChartRecord[],
  built: BuiltDocuments,
): Promise<void> {
  const project = await withStoredKeys(sql, declared);
  const hasSameKeys = project.topics.every(
    ({ keyFrom }, at) => keyFrom === built.project.topics[at]?.keyFrom,
  );
  const { machines, system } = hasSameKeys ? built : documentsOf(project);
  for (const [at, machine] of project.machines.entries()) {
    const machineId = machineIdOf(machine);
    const facts = { project: project.name, isHidden: machine.document?.isHidden ?? false };
    const current = charts.find((record) => record.machineId === machineId);
    for (const older of await listUndocumented(sql, machineId, current?.id ?? 0)) {
      const chart = readOlder(older.chart);
      if (chart === undefined) continue;
      const document = machineDocumentOf(project, machine, chart);
      const record = documentRecord("machine", machineId, document, older.id);
      await writeDocument(sql, record, { ...facts, isCurrent: false });
    }
    const record = documentRecord("machine", machineId, machines[at] as JsonObject, current?.id);
    await writeDocument(sql, record, { ...facts, isCurrent: true });
  }
  await writeDocument(sql, system, { project: project.name, isCurrent: true });
}

/** A topic's `keyFrom` is set by the project that owns it, and applies to every project's routes. */
async function withStoredKeys(sql: Sql, project: Project): Promise<Project> {
  const stored = await sql.query<{ name: string; keyFrom: string }>(
    "list topic keys",
    LIST_KEYS,
    [],
  );
  const topics = project.topics.map((topic) => ({
    ...topic,
    ...stored.find(({ name }) => name === topic.name),
  }));
  return { ...project, topics };
}

/**
 * Parse a stored chart. Returns undefined, so that the chart gets no document, if an older release accepted it but it
 * no longer parses.
 */
function readOlder(source: unknown): Chart | undefined {
  try {
    return parseChart(source);
  } catch {
    return undefined;
  }
}
