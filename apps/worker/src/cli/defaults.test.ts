import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { dlqList } from "./commands/dlq.ts";

it("sagascope dlq list has the default limit that the docs state [CFG-04]", () => {
  const page = readFileSync(new URL("../../../../docs/reference/cli.md", import.meta.url), "utf8");
  const section = page.split("\n## ").find((one) => one.startsWith("dlq list\n"));
  expect(section).toMatch(/--limit .*\(default: 1000\)/);
  expect(dlqList.options.limit?.help).toContain("(default: 1000)");
});
