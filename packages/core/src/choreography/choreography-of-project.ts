import { parseChart } from "../charts/parse-chart.ts";
import { outboundTopicOf, type Project } from "../projects/define-project.ts";
import { previousOf } from "../projects/machine-versions.ts";
import { type Choreography, choreographyOf } from "./choreography.ts";

/**
 * The choreography that a project's definition declares.
 *
 * @throws {InvalidChartError} if a chart is malformed
 */
export function choreographyOfProject({ machines, routes, observers }: Project): Choreography {
  return choreographyOf({
    machines: machines.map((machine) => ({
      chart: parseChart(machine.chart),
      previous: previousOf(machine).map(({ chart }) => parseChart(chart)),
      topic: outboundTopicOf(machine),
    })),
    routes,
    observers,
  });
}
