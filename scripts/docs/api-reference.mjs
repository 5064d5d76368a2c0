import ts from "typescript";
import { ENTRY_POINTS } from "./program.mjs";

const INTRODUCTION = `# API reference

<!-- Generated from the doc comments. To update: npm run docs -->

The functions, classes and constants of each [entry point](package.md#entry-points). The package's type declarations document
their types, the low-level API under \`sagascope/core\`, and the parts of \`sagascope/postgres\` that no guide uses.
`;

/**
 * Generate docs/reference/api.md. Most of `sagascope/postgres` is for the console, so only the exports that `guides`
 * mention are listed.
 */
export function writeApiReference(program, guides) {
  const words = new Set(guides.match(/\w+/g));
  const checker = program.getTypeChecker();
  const sections = Object.entries(ENTRY_POINTS)
    .filter(([name]) => !name.startsWith("sagascope/core"))
    .map(([name, file]) => {
      const rows = checker
        .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)))
        .filter((symbol) => name !== "sagascope/postgres" || words.has(symbol.name))
        .filter((symbol) => !symbol.declarations.some(ts.getJSDocDeprecatedTag))
        .toSorted((one, other) => one.name.localeCompare(other.name, "en"))
        .flatMap((symbol) => describeExport(checker, symbol));
      return [`## \`${name}\`\n`, "| Export | Description |", "|---|---|", ...rows, ""].join("\n");
    });
  return [INTRODUCTION, ...sections].join("\n");
}

/** The table row for a value export; nothing for a type. */
function describeExport(checker, exported) {
  const isAlias = exported.flags & ts.SymbolFlags.Alias;
  const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
  if (!(symbol.flags & ts.SymbolFlags.Value)) return [];
  const signature = checker.getTypeOfSymbol(symbol).getCallSignatures().at(-1);
  const call = signature ? `(${signature.parameters.map(nameParameter).join(", ")})` : "";
  const kind = symbol.flags & ts.SymbolFlags.Class ? "class " : "";
  // Do not copy a dependency's own doc comments.
  const origin = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(
    symbol.valueDeclaration?.getSourceFile().fileName ?? "",
  );
  const [summary] = origin
    ? [`Re-exported from \`${origin[1]}\`.`]
    : ts.displayPartsToString(symbol.getDocumentationComment(checker)).split("\n\n");
  const text = summary
    .replaceAll("\n", " ")
    .replace(/ \[[A-Z]+-\d+[^\]]*\]/g, "")
    .replaceAll("|", "\\|");
  return [`| \`${kind}${exported.name}${call}\` | ${text} |`];
}

function nameParameter({ name, valueDeclaration: declaration }) {
  const shown = name.startsWith("__") ? "options" : name; // destructured
  if (declaration?.dotDotDotToken) return `...${shown}`;
  return declaration?.questionToken || declaration?.initializer ? `${shown}?` : shown;
}
