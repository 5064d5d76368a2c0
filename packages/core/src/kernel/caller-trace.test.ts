import { expect, it } from "vitest";
import { findActiveTraceparent } from "./caller-trace.ts";
import { findRequestTraceparent } from "./request-trace.ts";

const IDS = "0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331";
const OTHER = `00-${"1".repeat(32)}-${"2".repeat(16)}-01`;

it.each([
  [{ traceparent: `00-${IDS}-01` }, `00-${IDS}-01`],
  [{ traceparent: `00-${IDS}-00` }, `00-${IDS}-00`],
  [{ traceparent: `01-${IDS}-01-more` }, `00-${IDS}-01`],
  [{ traceparent: `00-${IDS}-01`, "ce-traceparent": OTHER }, OTHER],
  [{ traceparent: OTHER, "ce-traceparent": "nonsense" }, OTHER],
  [{ traceparent: `00-${IDS}-01-more` }, undefined],
  [{ traceparent: `ff-${IDS}-01` }, undefined],
  [{ traceparent: `00-${"0".repeat(32)}-${"0".repeat(16)}-00` }, undefined],
  [{}, undefined],
])("the trace of a request with the headers %j is %s", (headers, expected) => {
  expect(findRequestTraceparent(new Headers(headers as Record<string, string>))).toBe(expected);
});

it("a caller without an OpenTelemetry SDK has no trace", () => {
  expect(findActiveTraceparent()).toBeUndefined();
});
