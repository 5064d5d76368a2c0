import { readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { ENTRY_POINTS } from "../../scripts/docs/program.mjs";

/** Every published export, types included, with the name of its entry point as in surface.txt. */
export function listPublicExports() {
  return Object.entries(ENTRY_POINTS).flatMap(([name, file]) => {
    const entryPoint = name.replace("sagascope/core", "@sagascope/core");
    return listExports(file).map((each) => ({ entryPoint, ...each }));
  });
}

function listExports(file) {
  const source = ts.createSourceFile(
    file,
    readFileSync(file, "utf8"),
    ts.ScriptTarget.Latest,
    true,
  );
  return source.statements.flatMap((statement) => {
    if (ts.isExportDeclaration(statement)) {
      return (
        statement.exportClause?.elements.map(describe) ??
        listExports(path.resolve(path.dirname(file), statement.moduleSpecifier.text))
      );
    }
    if (!statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return [];
    return (statement.declarationList?.declarations ?? [statement]).map(describe);
  });
}

function describe(node) {
  const tags = ts.getJSDocTags(node).map(({ tagName }) => tagName.text);
  return {
    name: node.name.text,
    isInternal: tags.includes("deprecated") || tags.includes("internal"),
  };
}
