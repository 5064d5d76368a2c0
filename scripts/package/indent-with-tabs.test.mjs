import { expect, it } from "vitest";
import { indentWithTabs } from "./indent-with-tabs.mjs";

const program = (indent) =>
  [
    "function sql(id) {",
    `${indent}const plain = \``,
    "    a`;",
    `${indent}return \``,
    `        b \${plain +`,
    `${indent}${indent}id}`,
    "    c`;",
    "}",
  ].join("\n");

it("indents code with tabs, and leaves the text of template literals unchanged", () => {
  expect(indentWithTabs(program("    "))).toBe(program("\t"));
});
