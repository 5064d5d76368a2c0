/** A query for these columns and `letters` of the open dead letters' tallies: the folded ones and the changes since, in one snapshot. */
export function openTalliesSql(columns: string): string {
  return `
    SELECT ${columns}, letters FROM sagascope.letter_tally WHERE state = 'open'
    UNION ALL
    SELECT ${columns}, letters FROM sagascope.letter_tally_change WHERE state = 'open'`;
}
