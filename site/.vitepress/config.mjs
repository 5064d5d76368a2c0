import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import { requireLiveLinks } from "./dead-links.mjs";
import { copyPages, isFileLink, PAGES, readSidebar, siteNameOf } from "./pages.mjs";

copyPages();

export default defineConfig({
  title: "Sagascope",
  description: "A durable saga and statechart engine on PostgreSQL, with a web console",
  base: `${process.env.SITE_BASE_PATH ?? ""}/`,
  srcDir: PAGES,
  head: [["link", { rel: "icon", href: "data:," }]],
  markdown: {
    // As on GitHub, angle brackets and braces in the text are not Vue's syntax.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: (heading) => slug(heading) },
    config: renderLikeGitHub,
  },
  themeConfig: {
    nav: [
      { text: "All pages", link: "/docs/" },
      { text: "API", link: "/docs/reference/api" },
      { text: "Changelog", link: "/CHANGELOG" },
    ],
    sidebar: readSidebar(),
    outline: [2, 3],
    search: {
      provider: "local",
      options: {
        detailedView: true,
        miniSearch: { searchOptions: { combineWith: "AND" } },
        // The changelog and the contributors' pages would crowd out the manual.
        _render: (text, page, markdown) =>
          /^(docs\/|examples\/|index\.md)/.test(page.relativePath)
            ? markdown.render(text, page)
            : "",
      },
    },
  },
  buildEnd: ({ outDir, site }) => requireLiveLinks(outDir, site.base),
});

function renderLikeGitHub(markdown) {
  markdown.core.ruler.before("block", "comments", (state) => {
    state.src = state.src.replaceAll(/^<!--.*-->$/gm, "");
  });
  const { rules } = markdown.renderer;
  const { code_inline, fence, link_open } = rules;
  rules.code_inline = (...args) => code_inline(...args).replace("<code", "<code v-pre");
  rules.fence = (tokens, index, ...rest) =>
    tokens[index].info === "mermaid"
      ? `<MermaidDiagram source="${markdown.utils.escapeHtml(tokens[index].content)}" />`
      : fence(tokens, index, ...rest);
  rules.link_open = (tokens, index, ...rest) => {
    const link = tokens[index].attrGet("href");
    if (isFileLink(link)) tokens[index].attrSet("href", link.replace(/^[^#]+/, siteNameOf));
    return link_open(tokens, index, ...rest);
  };
}
