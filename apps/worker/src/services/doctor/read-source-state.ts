import type { Project } from "@sagascope/core";
import {
  findMissingFeedStarts,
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

/** The stored state of a project's dead-letter sources, intakes and feeds. */
export interface SourceState {
  readonly imports: readonly OpenImports[];
  readonly inputs: readonly InputStatus[];
  /** The refusals of new feeds that need a start position. */
  readonly feedRefusals: readonly Error[];
  readonly share?: Share | undefined;
  /** The number of partitions with which the share reads each Kafka topic. */
  readonly partitions?: ReadonlyMap<string, number>;
}

/**
 * Read the state of a project's sources, intakes and feeds. Returns undefined if the database cannot be read, which a
 * separate doctor check reports.
 */
export async function readSourceState(
  databaseUrl: string,
  project: Project,
): Promise<SourceState | undefined> {
  const pool = openCheckedPool(databaseUrl, { max: 1, name: "sagascope-cli" });
  try {
    const imports = await listOpenImports(fromPg(pool), project.name);
    const inputs = await listInputs(fromPg(pool));
    const share = await findShare(fromPg(pool));
    const partitions = share && (await listTopicPartitions(fromPg(pool), project.name));
    return {
      imports,
      inputs: inputs.filter((input) => input.project === project.name),
      feedRefusals: await findMissingFeedStarts(fromPg(pool), project),
      share,
      partitions,
    };
  } catch {
    return undefined;
  } finally {
    await pool.end();
  }
}
