import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { dlqList } from "./commands/dlq.ts";

it("sagascope dlq list has the default limit that the docs state [CFG-04]", () => {
  const page = readFileSync(
    new URL("../../../../docs/reference/defaults.md", import.meta.url),
    "utf8",
  );
  const documented = /^\| rows that `dlq list` shows \| ([\d,]+) \|/m.exec(page)?.[1];
  expect(Number(documented?.replaceAll(",", ""))).toBe(1_000);
  expect(dlqList.options.limit?.help).toContain("(default: 1000)");
});
