import { execFileSync } from "node:child_process";
import { ROOT } from "./paths.mjs";
import { isSoakOnly, listTestFiles } from "./test-files.mjs";

export const TENTHS = 10;

/** The estimated seconds of the longest files, at normal size on two cores. They only balance the tenths. */
export const SECONDS_BY_NAME = {
  "installed-from-git.soak.spec.ts": 300,
  "installed-image.soak.spec.ts": 300,
  "installed-billing.soak.spec.ts": 240,
  "installed-with-pnpm.soak.spec.ts": 180,
  "installed-on-newer-node.soak.spec.ts": 180,
  "kafka-cluster.soak.int.test.ts": 180,
  "kafka-faults.soak.int.test.ts": 150,
  "killed-import.soak.int.test.ts": 150,
  "run-up.soak.int.test.ts": 120,
  "required-release.soak.int.test.ts": 120,
  "helm-chart.soak.int.test.ts": 90,
  "misread-commands.soak.int.test.ts": 90,
  "start-embedded-postgres.soak.int.test.ts": 70,
  "installed-contracts.soak.spec.ts": 60,
  "mixed-faults.soak.int.test.ts": 60,
};
const SECONDS_OF_OTHERS = 20;

/** What a file needs beyond the tools of the slow tier; see `.ci/run`. */
export const TOOL_BY_NAME = {
  "sqs-moto.soak.int.test.ts": "moto",
  "helm-chart.soak.int.test.ts": "kubernetes",
  "installed-image.soak.spec.ts": "image",
};

/** The tenth, from 1 to 10, that CI runs on a commit. It depends only on the hash, so a shallow clone chooses the same. */
export function tenthOfCommit(commit) {
  const args = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${commit}^{commit}`];
  try {
    return tenthOfHash(execFileSync("git", args, { cwd: ROOT, encoding: "utf8" }));
  } catch (cause) {
    throw new Error(`git does not know the commit '${commit}'`, { cause });
  }
}

export function tenthOfHash(hash) {
  return (Number.parseInt(hash.slice(0, 8), 16) % TENTHS) + 1;
}

/** One of ten groups of the `.soak.` files that take about equally long. */
export function getTenth(number) {
  const tenths = Array.from({ length: TENTHS }, () => ({ files: [], seconds: 0 }));
  const longestFirst = listTestFiles()
    .filter(isSoakOnly)
    .sort((a, b) => secondsOf(b) - secondsOf(a));
  for (const file of longestFirst) {
    const shortest = tenths.reduce((best, each) => (each.seconds < best.seconds ? each : best));
    shortest.files.push(file);
    shortest.seconds += secondsOf(file);
  }
  const tenth = tenths[number - 1];
  if (!tenth) throw new Error(`a tenth is a number from 1 to ${TENTHS}`);
  return { ...tenth, tools: tenth.files.flatMap((file) => TOOL_BY_NAME[nameOf(file)] ?? []) };
}

function secondsOf(file) {
  return SECONDS_BY_NAME[nameOf(file)] ?? SECONDS_OF_OTHERS;
}

function nameOf(file) {
  return file.slice(file.lastIndexOf("/") + 1);
}
