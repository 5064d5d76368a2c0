import { defineCommand } from "../command.ts";
import { CommandFailedError } from "../errors.ts";
import { fieldsText } from "../table-text.ts";

const CHART_BYTES_MAX = 4 * 1_048_576;

export const chartCheck = defineCommand({
  summary: "Check a chart strictly, as a worker would when it loads it.",
  usage: "FILE",
  arguments: ["FILE"],
  run: async ({ args, cwd, output }) => {
    const { InvalidChartError, parseChart } = await import("@sagascope/core");
    const { structureHashOf } = await import("@sagascope/core/internal");
    const { chartGraph, chartWarningsOf } = await import("@sagascope/core/internal/charts");
    const { readText } = await import("../read-text.ts");
    const { FILE: file } = args;
    const { lineFinder, syntaxErrorPlace } = await import("../../services/documents/json-lines.ts");
    const json = await readText(file, cwd, CHART_BYTES_MAX);
    const source = parseFile(file, json, syntaxErrorPlace);
    try {
      const chart = parseChart(source);
      const states = chartGraph(chart)
        .states.map(({ path }) => path)
        .filter((path) => path !== "");
      const { id, version = "0.0.0" } = chart;
      const hash = structureHashOf(chart);
      const text = fieldsText([
        ["id", id],
        ["version", version],
        ["states", states.join(", ")],
        ["hash", hash],
      ]);
      const warnings = chartWarningsOf(chart);
      for (const { path, problem } of warnings) output.note(`warning: ${path}: ${problem}`);
      const facts = { id, version, states, hash };
      output.result(warnings.length === 0 ? facts : { ...facts, warnings }, text);
    } catch (error) {
      if (!(error instanceof InvalidChartError)) throw error;
      const lineOf = lineFinder(json);
      for (const { path, problem } of error.problems) {
        output.note(path === "" ? problem : `${path}: ${problem} (line ${lineOf(path)})`);
      }
      throw new CommandFailedError(`${file}: ${error.message}`, { cause: error });
    }
  },
});

function parseFile(file: string, text: string, placeOfError: (text: string) => string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new CommandFailedError(`${file}: is not JSON: syntax error at ${placeOfError(text)}`, {
      cause,
    });
  }
}
