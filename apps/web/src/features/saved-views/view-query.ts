/** The part of a page's URL that a view saves: filters, order and columns, but not the page cursor. */
export function viewQueryOf(search: string): string {
  const params = new URLSearchParams(search);
  params.delete("after");
  params.sort();
  return params.toString();
}
