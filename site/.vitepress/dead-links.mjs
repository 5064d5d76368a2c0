import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** Throws if a built page links to a missing file or heading. VitePress checks only links to pages, and not the sidebar's. */
export function requireLiveLinks(outDir, base) {
  const pages = new Map(
    readdirSync(outDir, { recursive: true })
      .filter((file) => file.endsWith(".html"))
      .map((file) => [path.join(outDir, file), readFileSync(path.join(outDir, file), "utf8")]),
  );
  const dead = [];
  for (const [page, html] of pages) {
    const name = path.relative(outDir, page);
    for (const [, link] of html.matchAll(/<a [^>]*href="([^"]+)"/g)) {
      if (URL.canParse(link)) continue;
      const { pathname, hash } = new URL(link, `file://${base}${name}`);
      const target = path.join(outDir, pathname.replace(/\/$/, "/index.html").slice(base.length));
      const isLive = hash
        ? pages.get(target)?.includes(` id="${decodeURIComponent(hash.slice(1))}"`)
        : existsSync(target);
      if (!isLive) dead.push(`${name}: ${link}`);
    }
  }
  if (dead.length > 0) throw new Error(`dead links:\n${dead.join("\n")}`);
}
