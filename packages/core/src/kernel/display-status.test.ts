import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { DISPLAY_STATUSES, STATUS_TEXTS } from "./display-status.ts";

it("statuses.md lists every display status with its label and meaning, in order of urgency", () => {
  const page = readFileSync(
    new URL("../../../../docs/reference/statuses.md", import.meta.url),
    "utf8",
  );
  const rows = DISPLAY_STATUSES.map((status) => {
    const { label, meaning } = STATUS_TEXTS[status];
    return `| ${label} | \`${status}\` | ${meaning} |`;
  });
  expect(page).toContain(rows.join("\n"));
});
