import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import {
  DISPLAY_STATUSES,
  FILTER_STATUSES,
  SHOWN_STATUS_TEXTS,
  STATUS_TEXTS,
} from "./display-status.ts";

const PAGE = readFileSync(
  new URL("../../../../docs/reference/statuses.md", import.meta.url),
  "utf8",
);
const ROWS = [...PAGE.matchAll(/^\| (.+) \| (.+) \| `(\w+)` \| (.+) \|$/gm)].map(
  ([, label, value, filter, meaning]) => ({ label, value, filter, meaning }),
);

it("statuses.md lists every display status with its label and meaning, in order of urgency", () => {
  expect(ROWS.filter(({ filter = "" }) => filter in STATUS_TEXTS)).toEqual(
    DISPLAY_STATUSES.map((filter) => ({ ...STATUS_TEXTS[filter], value: `\`${filter}\``, filter })),
  );
});

it("statuses.md lists every filter under the label that the console shows", () => {
  expect(ROWS.map(({ filter, label }) => [filter, label]).sort()).toEqual(
    FILTER_STATUSES.map((filter) => [filter, SHOWN_STATUS_TEXTS[filter].label]).sort(),
  );
});
