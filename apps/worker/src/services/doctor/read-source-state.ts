import {
  findShare,
  type InputStatus,
  listInputs,
  listOpenImports,
  listTopicPartitions,
  type OpenImports,
  openCheckedPool,
} from "@sagascope/core/internal";
import type { Share } from "@sagascope/core/internal/share";
import { fromPg } from "@sagascope/core/postgres";

/** The stored state of a project's dead-letter sources and intakes. */
export interface SourceState {
  readonly imports: readonly OpenImports[];
  readonly inputs: readonly InputStatus[];
  readonly share?: Share | undefined;
  /** The number of partitions with which the share reads each Kafka topic. */
  readonly partitions?: ReadonlyMap<string, number>;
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
    const share = await findShare(fromPg(pool));
    const partitions = share && (await listTopicPartitions(fromPg(pool), project));
    return {
      imports,
      inputs: inputs.filter((input) => input.project === project),
      share,
      partitions,
    };
  } catch {
    return undefined;
  } finally {
    await pool.end();
  }
}
