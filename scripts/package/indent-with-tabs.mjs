import ts from "typescript";

/**
 * Replace TypeScript's indentation of four spaces with tabs, which saves about 300 kB of the installed package. Text in
 * template literals stays as it is.
 *
 * @type {(code: string) => string}
 */
export function indentWithTabs(code) {
  const source = ts.createSourceFile("module.cjs", code, ts.ScriptTarget.Latest);
  const texts = [];
  const visit = (node) => {
    if (ts.isTemplateLiteralToken(node)) texts.push([node.getStart(source), node.end]);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return code.replace(/^(?: {4})+/gm, (spaces, at) =>
    texts.some(([start, end]) => start < at && at < end) ? spaces : "\t".repeat(spaces.length / 4),
  );
}
