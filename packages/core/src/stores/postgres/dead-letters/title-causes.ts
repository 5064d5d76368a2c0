import { distinctTitle, sharedTitle, type TitledCause } from "../../../dead-letters/group-title.ts";
import { workLabel } from "../../../sagas/call-labels.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/** A few dead letters of a cause, from which its title is made. */
export interface CauseSample extends Omit<TitledCause, "title"> {
  readonly titles: readonly [string, ...string[]];
}

/**
 * Replace each row's sample with a masked title that describes the whole cause and differs from the other rows' titles.
 */
export async function titleCauses<Row extends { readonly sample: CauseSample }>(
  sql: Sql,
  rows: readonly Row[],
): Promise<(Omit<Row, "sample"> & { readonly title: string })[]> {
  if (rows.length === 0) return [];
  const { shared } = await readDisplayRedaction(sql);
  // Mask titles before shortening them, because a shortened secret would no longer be recognised.
  const mask = (title: string): string => shared.redactText(title);
  const causes = rows.map(
    ({
      sample: {
        titles: [latest, ...others],
        ...names
      },
      ...row
    }) => ({
      ...names,
      eventType: workLabel(names.eventType),
      row,
      title: sharedTitle([mask(latest), ...others.map(mask)]),
    }),
  );
  return causes.map((cause) => ({ ...cause.row, title: distinctTitle(cause, causes) }));
}
