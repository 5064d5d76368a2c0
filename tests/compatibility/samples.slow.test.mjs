import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { createProgram } from "../../scripts/docs/program.mjs";
import { findTypeErrors } from "../../scripts/docs/samples.mjs";
import { fromRoot } from "../../scripts/steps/paths.mjs";
import { readReleasedSamples, SAMPLES_FOLDER } from "./released-samples.mjs";

it("the documented samples of every release type-check", { timeout: 240_000 }, () => {
  // As in `npm run docs`, the samples are placed in the `init` template, so that they can import its files.
  const samples = readReleasedSamples().map((sample, index) => ({
    ...sample,
    file: fromRoot(`templates/starter/sample-${index}.mts`),
  }));
  const names = path.join(SAMPLES_FOLDER, "application.d.ts");
  const program = createProgram(
    new Map([
      [names, readFileSync(names, "utf8")],
      ...samples.map(({ file, code }) => [file, code]),
    ]),
  );
  expect(samples.length).toBeGreaterThan(50);
  expect(samples.flatMap((sample) => findTypeErrors(program, sample))).toEqual([]);
});
