const SIZES = [
  ["GB", 1e9],
  ["MB", 1e6],
  ["kB", 1e3],
] as const;

export function sizeText(bytes: number): string {
  const [unit, size] = SIZES.find(([, least]) => bytes >= least) ?? ["B", 1];
  return `${Math.round((bytes / size) * 10) / 10} ${unit}`;
}
