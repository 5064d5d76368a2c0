import { describe, expect, it } from "vitest";
import { createMachine } from "xstate";
import type { ChartRecord } from "../../ports/records.ts";
import { chartVersionOf } from "../../projects/chart-version.ts";
import { fromXState } from "../../projects/from-xstate.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { compileVersion } from "./machine-catalog.ts";

const CHART = { id: "m", version: "1", entry: "greet" };
const CURRENT: MachineDefinition = { chart: { id: "m", version: "2" }, logic: {} };
const REMEDY =
  "list that version under 'previous' and deploy again, or start a worker with its code; use 'sagascope instances migrate' only if its dry run shows that nothing runs twice";

const stored = (chart: unknown): ChartRecord => ({ id: 1, ...chartVersionOf(chart) });
const inline = (version: string): MachineDefinition =>
  fromXState(createMachine({ id: "m", version, entry: () => undefined }));

describe("the reason that compileVersion gives for not running a stored machine version", () => {
  it.each<[string, unknown, MachineDefinition]>([
    ["entry[0]: 'greet' is not in logic.actions", CHART, CURRENT],
    ["it is a JSON chart, and this code is an XState machine", CHART, inline("2")],
    [
      "'version' has changed, and its inline code belongs to that version only, because it is not named in setup()",
      inline("1").chart,
      inline("2"),
    ],
  ])(
    "names the missing or changed logic instead of calling the chart invalid: %s",
    (cause, chart, definition) => {
      expect(compileVersion(stored(chart), definition)).toEqual({
        kind: "missing",
        why: `machine 'm' version 1 needs logic that is missing or has changed in this deployment (${cause}): ${REMEDY}`,
      });
    },
  );

  it("says that this Sagascope version cannot read the stored chart if the chart cannot be parsed", () => {
    const record = { ...stored(CHART), chart: { id: "m", type: "future" } };
    expect(compileVersion(record, CURRENT)).toEqual({
      kind: "missing",
      why: expect.stringMatching(
        /^machine 'm' version 1 has a stored chart that this release of Sagascope cannot read \(type: .*\): start a worker of the release that registered it$/,
      ),
    });
  });
});
