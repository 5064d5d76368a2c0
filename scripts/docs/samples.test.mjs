import { expect, it } from "vitest";
import { findSamples } from "./samples.mjs";

const fenced = (language, code) => `\`\`\`${language}\n${code}\n\`\`\`\n`;

it("findSamples returns TypeScript samples with their line numbers, and no other code", () => {
  const page = `# Title\n${fenced("sh", "npm test")}${fenced('ts title="a.ts"', "run();")}`;
  expect(findSamples(page)).toEqual([{ code: "run();\n", line: 6 }]);
});

it("findSamples wraps a sample that shows only project options in defineProject(), without changing its line numbers", () => {
  const [{ code }] = findSamples(fenced("ts", 'import { a } from "b";\n\ntopics: [a],'));
  expect(code.split("\n")).toEqual([
    'import { a } from "b";',
    "",
    expect.stringMatching(/defineProject\(\{.*topics: \[a\],$/),
    "});",
  ]);
});
