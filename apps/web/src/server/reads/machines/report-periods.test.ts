import { expect, it } from "vitest";
import { periodsOf } from "./report-periods.ts";

const NOW = new Date("2027-01-10T03:20:00Z");

it.each([
  [{}, "2027-01-08T04", "2027-01-09T04", "2027-01-10T04"],
  [{ from: "2027-01-10T01:30:00Z" }, "2027-01-09T22", "2027-01-10T01", "2027-01-10T04"],
  [
    { from: "2027-01-05T00:00:00Z", before: "2027-01-04T00:00:00Z" },
    "2027-01-03T22",
    "2027-01-03T23",
    "2027-01-04T00",
  ],
  [{ from: "0001-01-01T00:00:00Z" }, "2025-01-08T04", "2026-01-09T04", "2027-01-10T04"],
])("widens the range %j to whole hours, and puts an equal period before it", (exact, ...hours) => {
  const { previousFrom, from, before } = periodsOf({ range: "24h", ...exact }, NOW);
  expect([previousFrom, from, before]).toEqual(hours.map((hour) => new Date(`${hour}:00Z`)));
});
