import type { Sql } from "../sql.ts";
import {
  type FailureFilter,
  type FailureGroup,
  type FailureGroups,
  listFailureGroups,
} from "./list-failure-groups.ts";
import { listFailureRises } from "./list-failure-rises.ts";

interface RankedGroup extends FailureGroup {
  /** Whether the fraction of its machine's sagas that fail this way rose within the last hour. */
  readonly hasRisen: boolean;
}

/** Groups of failed sagas, with groups whose failure rate has risen listed first. */
export async function rankFailureGroups(
  sql: Sql,
  { machine, since, groupsMax }: Pick<FailureFilter, "machine" | "since" | "groupsMax">,
): Promise<Omit<FailureGroups, "groups"> & { readonly groups: readonly RankedGroup[] }> {
  const [found, rises] = await Promise.all([
    listFailureGroups(sql, { machine, since, groupsMax }),
    listFailureRises(sql),
  ]);
  const risen = new Set(rises.map(({ fingerprint }) => fingerprint));
  const groups = found.groups
    .map((group) => ({ ...group, hasRisen: risen.has(group.fingerprint) }))
    .sort((one, other) => Number(other.hasRisen) - Number(one.hasRisen));
  return { ...found, groups };
}
