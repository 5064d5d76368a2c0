import { START_EVENT } from "../../envelope/event-names.ts";
import { readEnvelope } from "../../envelope/read-envelope.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import { isJsonObject, type JsonValue } from "../../kernel/json.ts";
import { contextOf } from "../../ledger/entries/saga-progress.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { parseInput } from "../../planner/take-step.ts";
import type { ChartRecord } from "../../ports/records.ts";
import type { DataParserOf } from "../../projects/data-schemas.ts";
import { DataMismatchError } from "../../schemas/errors.ts";
import type { ContextCheck, SampledInstance } from "./check-context.ts";

const ADVICE = "the schema runs only at a start";

/** A chart version, with the number of its running instances and some of them. */
interface SampledVersion extends Pick<ChartRecord, "chart" | "machineId"> {
  readonly instances: number;
  readonly sample?: readonly SampledInstance[];
}

/** A field of the input that the new code would have given an instance, and that the instance does not have. */
interface Difference {
  readonly field: string;
  readonly isMissing: boolean;
}

/**
 * Check whether running sagas have the input that the new code expects. Its schema runs on the data that started each
 * sampled instance. The texts name fields but no values, which may be secret.
 */
export function checkInput(
  { chart, machineId, instances, sample }: SampledVersion,
  { compiled, definition, saga }: MachineRuntime,
  parserOf: DataParserOf,
): ContextCheck {
  const isChanged = schemaTextOf(chart) !== schemaTextOf(definition.chart);
  if (saga === undefined || !(isChanged || compiled.logic.inputSchema)) return {};
  const starts = (sample ?? []).flatMap(({ start }) => start ?? []);
  let unchecked: string | undefined;
  for (const start of starts) {
    let differences: readonly Difference[];
    try {
      const { type, data } = readEnvelope(start.envelope);
      const carriesInput = type === START_EVENT || start.event === compiled.logic.startEvent;
      if (!carriesInput && compiled.logic.startEvent !== undefined) continue;
      const parse = parserOf(machineId, start.topic, type);
      const given = carriesInput ? (parse ? parse(data) : data) : undefined;
      const fresh = atEngineTime(start.timeMs, () => parseInput(compiled, given));
      differences = differencesOf(fresh ?? {}, contextOf(start.snapshot).input ?? {}, "input");
    } catch (error) {
      const where = error instanceof DataMismatchError ? `refuses (${error.field})` : "throws on";
      return { lacking: `has instances whose input the schema now ${where}, and ${ADVICE}` };
    }
    const { field, isMissing } = differences.find((one) => one.isMissing) ?? differences[0] ?? {};
    if (isMissing) return { lacking: `has instances that lack ${field}, because ${ADVICE}` };
    if (field === undefined) continue;
    const text = `has instances whose ${field} is not what the schema now returns, because ${ADVICE}`;
    if (isChanged) return { lacking: text };
    // The schema looks the same, so either a transform has changed, or it returns another value each time.
    unchecked ??= `${text}: if this deploy changes how that field is transformed, raise 'version' and list the old definition under 'previous'`;
  }
  if (isChanged && starts.length < instances)
    unchecked ??= `has another input schema, and only ${starts.length} of its ${instances} instances were compared with it: make sure that the steps accept the input of the others, because ${ADVICE}`;
  return unchecked === undefined ? {} : { unchecked };
}

function schemaTextOf(chart: unknown): string | undefined {
  return JSON.stringify(
    (chart as { readonly meta?: { readonly schemas?: unknown } }).meta?.schemas,
  );
}

/** Fields that only the stored input has are harmless: the new code does not know them. */
function differencesOf(
  fresh: JsonValue,
  stored: JsonValue | undefined,
  field: string,
): readonly Difference[] {
  if (stored === undefined) return [{ field, isMissing: true }];
  if (isJsonObject(fresh) && isJsonObject(stored))
    return Object.entries(fresh).flatMap(([key, part]) =>
      differencesOf(
        part ?? null,
        Object.hasOwn(stored, key) ? stored[key] : undefined,
        `${field}.${key}`,
      ),
    );
  if (Array.isArray(fresh) && Array.isArray(stored) && fresh.length === stored.length)
    return fresh.flatMap((item, at) => differencesOf(item, stored[at], `${field}[${at}]`));
  return fresh === stored ? [] : [{ field, isMissing: false }];
}
