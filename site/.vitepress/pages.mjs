// The site has the README and every file that can be reached from it by links, so it needs no repository URL.
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";

const ROOT = path.join(import.meta.dirname, "../..");
export const PAGES = path.join(import.meta.dirname, "pages");

const read = (file) => readFileSync(path.join(ROOT, file), "utf8");
const isImage = (file) => /\.(png|svg)$/.test(file);

/** Whether a link names a file of the repository, rather than a URL or a heading of its own page. */
export const isFileLink = (link) => !URL.canParse(link) && !link.startsWith("#");

/** A file's name on the site. Source files end in `.txt`, so that a browser shows them instead of downloading them. */
export function siteNameOf(file) {
  if (file.endsWith(".md")) return file.replace(/README\.md$/, "index.md");
  return isImage(file) ? file : `${file}.txt`;
}

/** Copies the site's files to `PAGES`, where their imports resolve to this package's dependencies. */
export function copyPages() {
  rmSync(PAGES, { recursive: true, force: true });
  const files = new Set(["README.md"]);
  for (const file of files) {
    const isPage = file.endsWith(".md");
    const folder = isPage || isImage(file) ? "" : "public";
    cpSync(path.join(ROOT, file), path.join(PAGES, folder, siteNameOf(file)));
    if (!isPage) continue;
    for (const [, link] of read(file).matchAll(/\]\(([^\s)#]+)/g)) {
      const target = path.posix.join(file, "..", link);
      // A missing target is reported after the build, with the other dead links.
      if (isFileLink(link) && existsSync(path.join(ROOT, target))) files.add(target);
    }
  }
}

/** One group for each section of docs/README.md, with that section's links. */
export function readSidebar() {
  const [, ...sections] = read("docs/README.md").split(/^## /m);
  return sections.map((section, index) => ({
    text: section.split("\n")[0],
    collapsed: index > 0,
    items: section.split(/\n(?! )/).flatMap((entry) => {
      const links = [...entry.matchAll(/\[([^\]]+)\]\(([^)]+)\)/g)].map(([, text, link]) => ({
        text: text.replaceAll("`", ""),
        link: path.posix.join("/docs", siteNameOf(link)),
      }));
      if (links.length < 2) return links;
      // An entry with several links is a subgroup, named by its label or else by its first link.
      const label = /^- ([^[]+):/.exec(entry)?.[1];
      return { ...(label ? { text: label } : links.shift()), items: links };
    }),
  }));
}
