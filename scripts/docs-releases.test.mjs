import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { fromRoot } from "./steps/paths.mjs";

const PAGES = ["README.md", "SECURITY.md", "bench/README.md", "packages/core/README.md"].concat(
  readdirSync(fromRoot("docs"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".md") && path.basename(file) !== "upgrade.md")
    .map((file) => path.join("docs", file)),
);
const CURRENT_MINOR = Number(JSON.parse(read("package.json")).version.split(".")[1]);
/** The releases before the current one, as `major.minor`. */
const EARLIER = Array.from({ length: CURRENT_MINOR - 1 }, (_, index) => `0.${index + 1}`);
/** Code blocks, table cells of figures, quantities, and the versions of other packages. */
const NO_RELEASE =
  /^ *```.*?^ *```|\|[\d\s.,()→to]+(?=\|)|[\d.]+ ?(?:%|(?:ms|s|[kMG]B|to)\b)|(?:faststream-outbox|absurd-sdk`) [\d.]+/gms;

it("only the changelog and the upgrade pages name an earlier release", () => {
  expect(PAGES).toContain(path.join("docs", "tutorial.md"));
  expect(PAGES.flatMap((page) => releasesIn(read(page)).map((at) => `${page}: ${at}`))).toEqual([]);
});

it("the check finds releases, and ignores quantities and other packages' versions", () => {
  const text = "Workers of 0.10 and 0.7.0 take 0.2 ms.\n| 0.1 | faststream-outbox 0.1.0 | 10.2 |";
  expect(releasesIn(text)).toEqual(["0.10", "0.7.0"]);
});

/** @param {string} page */
function read(page) {
  return readFileSync(fromRoot(page), "utf8");
}

/** @param {string} text */
function releasesIn(text) {
  return [...text.replaceAll(NO_RELEASE, "").matchAll(/(?<![\d.])(\d+\.\d+)(?:\.\d+)?(?!\.?\d)/g)]
    .filter(([, release]) => EARLIER.includes(release))
    .map(([version]) => version);
}
