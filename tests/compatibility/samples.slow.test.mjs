import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { createProgram } from "../../scripts/docs/program.mjs";
import { findSamples, findTypeErrors } from "../../scripts/docs/samples.mjs";
import { fromRoot } from "../../scripts/steps/paths.mjs";
import { PREVIOUS_RELEASE } from "./build-release.ts";

it("the documented samples of the previous release type-check", { timeout: 240_000 }, () => {
  const page = `tests/compatibility/samples/${PREVIOUS_RELEASE}.txt`;
  const text = readFileSync(fromRoot(page), "utf8").replaceAll("\r\n", "\n");
  // As in `npm run docs`, the samples are placed in the `init` template, so that they can import its files.
  const samples = findSamples(text).map((sample, index) => ({
    ...sample,
    page,
    file: fromRoot(`templates/starter/sample-${index}.mts`),
  }));
  const program = createProgram(new Map(samples.map(({ file, code }) => [file, code])));
  expect(samples.length).toBeGreaterThan(50);
  expect(samples.flatMap((sample) => findTypeErrors(program, sample))).toEqual([]);
});
