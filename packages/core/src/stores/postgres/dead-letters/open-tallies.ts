/**
 * A query over the tallies of open dead letters, selecting `columns` and `letters`. It reads both the folded tallies
 * and the changes not yet folded, in one snapshot.
 */
export function openTalliesSql(columns: string): string {
  return `
    SELECT ${columns}, letters FROM sagascope.letter_tally WHERE state = 'open'
    UNION ALL
    SELECT ${columns}, letters FROM sagascope.letter_tally_change WHERE state = 'open'`;
}
