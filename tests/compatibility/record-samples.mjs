// `node tests/compatibility/record-samples.mjs RELEASE COMMIT`: store the code samples of a release's docs.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { API_PAGES } from "../../scripts/docs/api/pages.mjs";
import { findSamples } from "../../scripts/docs/samples.mjs";
import { ROOT } from "../../scripts/steps/paths.mjs";

const [release, commit] = process.argv.slice(2);
if (commit === undefined) throw new Error("usage: record-samples.mjs RELEASE COMMIT");
const git = (...args) => execFileSync("git", args, { cwd: ROOT, encoding: "utf8" });

const sections = git(
  "ls-tree",
  "-r",
  "--name-only",
  commit,
  "README.md",
  "packages/core/README.md",
  "docs",
)
  .split("\n")
  .filter((page) => page.endsWith(".md") && !API_PAGES.includes(page))
  .flatMap((page) => {
    const text = git("show", `${commit}:${page}`);
    const lines = text.split("\n");
    // The page's own lines are stored, because `code` may be wrapped in a project.
    return findSamples(text).map(({ line }) =>
      [`${page}:${line}`, ...lines.slice(line - 2, lines.indexOf("```", line - 1) + 1), ""].join(
        "\n",
      ),
    );
  });
const title = `The samples in the docs of release ${release} (commit ${commit}). Edit them only by an upgrade step from the changelog.\n`;
writeFileSync(
  path.join(import.meta.dirname, "samples", `${release}.txt`),
  [title, ...sections].join("\n"),
  { flag: "wx" },
);
