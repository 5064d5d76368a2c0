// Prints how the soak is divided, one item on each line. It needs no installed packages.
//   node scripts/soak.mjs parts              the names of the parts
//   node scripts/soak.mjs tenth [COMMIT]     the number of the tenth that CI runs on that commit, or on HEAD
//   node scripts/soak.mjs files PART|NUMBER  the files of a part or of a tenth
//   node scripts/soak.mjs tools PART|NUMBER  what `.ci/run` installs for it
import { getPart, PART_NAMES } from "./steps/soak-parts.mjs";
import { getTenth, tenthOfCommit } from "./steps/soak-tenths.mjs";

const getGroup = (name) => (/^\d+$/.test(name) ? getTenth(Number(name)) : getPart(name));
const QUESTIONS = {
  parts: () => PART_NAMES,
  tenth: (commit = "HEAD") => [tenthOfCommit(commit)],
  files: (name) => getGroup(name).files ?? [],
  tools: (name) => getGroup(name).tools,
};

const [question, argument] = process.argv.slice(2);
try {
  if (!Object.hasOwn(QUESTIONS, question))
    throw new Error(`name one of: ${Object.keys(QUESTIONS).join(", ")}`);
  for (const line of QUESTIONS[question](argument)) console.log(line);
} catch (error) {
  console.error(`sagascope: ${error.message}`);
  process.exit(2);
}
