// A page ends with the checksums of itself and its documents. So a site proves which files are generated, without a
// manifest that could be lost or name other files.

import { createHash } from "node:crypto";

/** The folders of a site that hold pages. */
export const PAGE_FOLDERS = ["system", "machine", "import"] as const;

/** The files of one page. The HTML is last, so that an interrupted removal keeps the checksums. */
export const PAGE_FILES = ["json", "yaml", "html"] as const;

type Extension = (typeof PAGE_FILES)[number];

/** `generated`: as Sagascope wrote it. `uncertain`: it looks generated, but may have been edited. `foreign`: the user's. */
type FileOrigin = "generated" | "uncertain" | "foreign";

const STAMP_START = "<!-- sagascope sha256 ";
const STAMP = /<!-- sagascope sha256 json=(\w+) yaml=(\w+) html=(\w+) -->/;

/** A page's HTML with its checksums. */
export function stamped(texts: Readonly<Record<Extension, string>>): string {
  const sums = PAGE_FILES.map((extension) => `${extension}=${checksumOf(texts[extension])}`);
  return `${texts.html}${STAMP_START}${sums.join(" ")} -->\n`;
}

/**
 * Decide who wrote each of the files that have one name.
 *
 * @param name - without its folder and extension
 * @param files - their texts
 */
export function originsOf(
  name: string,
  files: Readonly<Partial<Record<Extension, string>>>,
): (extension: Extension) => FileOrigin {
  const page = files.html ?? "";
  // A copy of a page still links to the documents of its original.
  const isPage = /Generated\s+by\s+Sagascope/.test(page) && page.includes(`href="${name}.json"`);
  const hasDocument = [files.json, files.yaml].some((one) => one?.includes("x-sagascope-format"));
  const sums = STAMP.exec(page)?.slice(1);
  const isIntact = (extension: Extension, text: string) =>
    sums?.[PAGE_FILES.indexOf(extension)] === checksumOf(text.replace(STAMP, ""));
  return (extension) => {
    const text = files[extension] ?? "";
    if (isPage) return isIntact(extension, text) ? "generated" : "uncertain";
    return hasDocument ? "uncertain" : "foreign";
  };
}

function checksumOf(text: string): string {
  return createHash("sha256").update(normalised(text)).digest("hex");
}

/** Without what git or an editor changes unasked: line endings, a byte order mark and final line breaks. */
function normalised(text: string): string {
  return text.replace(/\r\n?/g, "\n").trim();
}
