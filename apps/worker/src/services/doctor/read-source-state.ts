import {
  type InputStatus,
  listInputs,
  listOpenImports,
  type OpenImports,
  openCheckedPool,
} from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";

/** The stored state of a project's dead-letter sources and intakes. */
export interface SourceState {
  readonly imports: readonly OpenImports[];
  readonly inputs: readonly InputStatus[];
}

/**
 * Read the state of a project's sources and intakes. Returns undefined if the database cannot be read, which a separate
 * doctor check reports.
 */
export async function readSourceState(
  databaseUrl: string,
  project: string,
): Promise<SourceState | undefined> {
  const pool = openCheckedPool(databaseUrl, { max: 1, name: "sagascope-cli" });
  try {
    const imports = await listOpenImports(fromPg(pool), project);
    const inputs = await listInputs(fromPg(pool));
    return { imports, inputs: inputs.filter((input) => input.project === project) };
  } catch {
    return undefined;
  } finally {
    await pool.end();
  }
}
