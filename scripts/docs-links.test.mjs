import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";

const ROOT = path.join(import.meta.dirname, "..");
const GENERATED = /^(\..*|node_modules|dist|coverage|test-results|playwright-report)$/;
const PAGES = pagesIn(".");

it.each(PAGES)("all links and anchors in %s resolve", (page) => {
  expect(brokenLinks(page, read(page))).toEqual([]);
});

it("Markdown pages shipped in the npm package link only to files in the package", () => {
  const shipped = ["README.md", "LICENSE", ...JSON.parse(read("package.json")).files].map(
    (pattern) => new RegExp(`^${pattern.replaceAll(".", "\\.").replaceAll("*", "[^/]*")}(/|$)`),
  );
  const isShipped = (file) => shipped.some((pattern) => pattern.test(file));
  const pages = PAGES.filter(isShipped);
  const dead = pages.flatMap((page) =>
    linksIn(read(page))
      .map((link) => decodeURI(link).split("#")[0])
      .filter((file) => file !== "" && !isShipped(path.posix.join(page, "..", file)))
      .map((file) => `${page}: ${file}`),
  );
  expect(pages).toContain("docs/tutorial.md");
  expect(dead).toEqual([]);
});

it("docs/README.md lists every page under docs/", () => {
  const listed = ["README.md", ...linksIn(read("docs/README.md"))].map((link) => `docs/${link}`);
  expect(PAGES).toContain("docs/tutorial.md");
  const pages = PAGES.filter((page) => page.startsWith("docs/"));
  expect(pages.filter((page) => !listed.includes(page))).toEqual([]);
});

it("the link check detects missing files and anchors, and ignores code and external links", () => {
  const text = [
    "## Use `.env`, twice",
    "## Use `.env`, twice",
    "[a](#use-env-twice) [b](#use-env-twice-1) [c](../README.md#sagascope)",
    "[d](https://example.com/x) `[e](code.md)`",
    "```sh\n# comment\n[f](code.md)\n```",
    '[g](#comment) [`h`](../README.md#none) ![i](none.png "title")',
    "[j]: none.md",
  ].join("\n");
  expect(brokenLinks("docs/sample.md", text)).toEqual([
    "#comment",
    "../README.md#none",
    "none.png",
    "none.md",
  ]);
});

/** @param {string} page */
function read(page) {
  return readFileSync(path.join(ROOT, page), "utf8");
}

/**
 * @param {string} folder
 * @returns {string[]}
 */
function pagesIn(folder) {
  return readdirSync(path.join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const file = path.posix.join(folder, entry.name);
    if (entry.isDirectory()) return GENERATED.test(entry.name) ? [] : pagesIn(file);
    return file.endsWith(".md") ? [file] : [];
  });
}

/**
 * @param {string} page
 * @param {string} text
 */
function brokenLinks(page, text) {
  return linksIn(text).filter((link) => {
    const [file = "", anchor] = decodeURI(link).split("#");
    if (file === "") return !anchorsIn(text).has(anchor);
    const target = path.join(path.dirname(page), file);
    if (!existsSync(path.join(ROOT, target))) return true;
    return anchor !== undefined && file.endsWith(".md") && !anchorsIn(read(target)).has(anchor);
  });
}

/** @param {string} text */
function linksIn(text) {
  const prose = withoutCodeBlocks(text).replaceAll(/`[^`]*`/g, "");
  return [...prose.matchAll(/(?:\]\(|^\[[^\]\n]+\]: )([^\s)]+)/gm)]
    .map(([, link = ""]) => link)
    .filter((link) => !URL.canParse(link));
}

/**
 * The ids that GitHub gives to headings; repeated headings are numbered.
 *
 * @param {string} text
 */
function anchorsIn(text) {
  const anchors = new Set();
  for (const [, heading = ""] of withoutCodeBlocks(text).matchAll(/^#+ (.+)$/gm)) {
    const slug = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-");
    let anchor = slug;
    for (let count = 1; anchors.has(anchor); count += 1) anchor = `${slug}-${count}`;
    anchors.add(anchor);
  }
  return anchors;
}

/** @param {string} text */
function withoutCodeBlocks(text) {
  return text.replaceAll(/^ *```.*?^ *```/gms, "");
}
