import { parseChart } from "@sagascope/core/charts";
import { expect, it } from "vitest";
import { labelEvents } from "./reason-labels.ts";

it("labels a chart's failed call by its service, a timer by its delay, and any other event by its name", () => {
  const labels = labelEvents(
    parseChart({
      id: "parcel",
      initial: "labelling",
      states: {
        labelling: {
          invoke: { src: "label", onDone: "failed", onError: "failed" },
          after: { 5000: "failed" },
          on: { "parcel.lost": "failed" },
        },
        failed: { type: "final" },
      },
    }),
  );
  expect(Object.fromEntries(labels)).toEqual({
    "error.platform.0.parcel.labelling": "The call to 'label' failed",
    "done.invoke.0.parcel.labelling": "Ended by the result of 'label'",
    "after.5000": "Timed out after 5 s",
    "parcel.lost": "Received parcel.lost",
  });
});
