import { type Project, parseChart } from "@sagascope/core";
import { compileChart, versionsOf } from "@sagascope/core/internal";

/**
 * Compile every version of every machine, so that a broken one is never registered in the database.
 *
 * @throws {InvalidChartError} if a chart does not match its logic
 */
export function compileProject({ machines }: Project): void {
  const versions = machines.flatMap(versionsOf);
  for (const { chart, logic } of versions) compileChart(parseChart(chart), logic);
}
