import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { Marked, Renderer, type RendererObject } from "marked";

/** A valid page name. Dots are not allowed, so a name cannot refer to a file outside `docs/`. */
const PAGE = /^[\w-]{1,100}(\/[\w-]{1,100}){0,3}$/;

/**
 * Render a page of the `docs/` folder that ships with this release as HTML. Undefined if the page does not exist.
 *
 * @param page - the file's path without `.md`
 * @param from - where to start searching upward for `docs/`; not the working directory, which is the user's project
 */
export async function readManualPage(
  page: string,
  from: string = path.dirname(process.argv[1] ?? "."),
): Promise<{ readonly title: string; readonly html: string } | undefined> {
  const folder = PAGE.test(page) ? findDocs(from) : undefined;
  const file = folder && path.join(/* turbopackIgnore: true */ folder, `${page}.md`);
  if (file === undefined || !existsSync(/* turbopackIgnore: true */ file)) return undefined;
  const markdown = await readFile(/* turbopackIgnore: true */ file, "utf8");
  return {
    title: /^# (.+)$/m.exec(markdown)?.[1] ?? page,
    html: new Marked({ renderer: rendererFor(page) })
      .parse(markdown, { async: false })
      // Make code blocks and tables focusable, so that keyboard users can scroll them sideways.
      .replaceAll(/<(pre|table)>/g, '<$1 tabindex="0">'),
  };
}

function findDocs(from: string): string | undefined {
  const folder = path.join(/* turbopackIgnore: true */ from, "docs");
  const known = path.join(/* turbopackIgnore: true */ folder, "how-to/asyncapi.md");
  if (existsSync(/* turbopackIgnore: true */ known)) return folder;
  const above = path.dirname(from);
  return above === from ? undefined : findDocs(above);
}

/**
 * A Markdown renderer that points links to other docs pages at the console, turns links to other repository files into
 * plain text, and omits images.
 */
function rendererFor(page: string): RendererObject {
  return {
    link(token) {
      if (/^(https?:|#)/.test(token.href)) return false;
      const { pathname, hash } = new URL(token.href, `http://console/docs/${page}`);
      const [, target] = /^(\/docs\/.+)\.md$/.exec(pathname) ?? [];
      if (target === undefined) return this.parser.parseInline(token.tokens);
      return Renderer.prototype.link.call(this, { ...token, href: `${target}${hash}` });
    },
    heading({ depth, text, tokens }) {
      const id = text
        .toLowerCase()
        .replaceAll(/[^\w -]/g, "")
        .replaceAll(" ", "-");
      return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    image: () => "",
    html: ({ text }) => (text.startsWith("<!--") ? "" : text.replaceAll("<", "&lt;")),
  };
}
