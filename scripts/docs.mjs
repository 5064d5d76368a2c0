// `npm run docs`: regenerate the API reference and type-check the code samples. With `--check`, an outdated reference is an error.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { writeApiReference } from "./docs/api-reference.mjs";
import { createProgram } from "./docs/program.mjs";
import { findSamples, findTypeErrors } from "./docs/samples.mjs";
import { fromRoot } from "./steps/paths.mjs";

const REFERENCE = "docs/reference/api.md";
const read = (page) => readFileSync(fromRoot(page), "utf8").replaceAll("\r\n", "\n");

const pages = readdirSync(fromRoot("docs"), { recursive: true })
  .filter((file) => file.endsWith(".md"))
  .map((file) => `docs/${file}`);
// Samples are type-checked as if they were in the `init` template, so that they can import its saga and project.
const samples = ["README.md", ...pages]
  .flatMap((page) => findSamples(read(page)).map((sample) => ({ ...sample, page })))
  .map((sample, index) => ({ ...sample, file: fromRoot(`templates/starter/sample-${index}.mts`) }));
const program = createProgram(new Map(samples.map(({ file, code }) => [file, code])));

const problems = samples.flatMap((sample) => findTypeErrors(program, sample));
const reference = writeApiReference(program);
if (!process.argv.includes("--check")) writeFileSync(fromRoot(REFERENCE), reference);
else if (reference !== read(REFERENCE)) problems.push(`${REFERENCE} is outdated: npm run docs`);

for (const problem of problems) console.error(problem);
process.exit(problems.length === 0 ? 0 : 1);
