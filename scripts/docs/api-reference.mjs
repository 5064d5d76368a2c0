import ts from "typescript";
import { ENTRY_POINTS } from "./program.mjs";

const INTRODUCTION = `# API reference

<!-- Generated from the doc comments. To update: npm run docs -->

The functions, classes and constants of each [entry point](package.md#entry-points). The package's type declarations document them in
full, along with the types and the low-level API under \`sagascope/core\`.
`;

/** The entry points that are listed by name only, each with the guide that explains it. */
const GUIDES = {
  "sagascope/client": "The [client](../how-to/use-the-client.md) over HTTP",
  "sagascope/client/postgres": "The client over HTTP or PostgreSQL",
  "sagascope/brokers":
    "[Brokers](../how-to/use-a-broker.md), [dead-letter sources](../how-to/dead-letter-sources.md) and [feed sinks](../how-to/feeds.md)",
  "sagascope/outbox": "[Table relays and queues](../how-to/transactional-outbox.md)",
  "sagascope/postgres":
    "Publishing in [your transaction](../how-to/use-the-client.md#join-a-transaction), outbox tables and stores",
  "sagascope/worker": "A [worker in your process](package.md#a-worker-inside-your-application)",
  "sagascope/testing": "The [in-memory engine](../how-to/test-a-project.md)",
};

/** The text of docs/reference/api.md. */
export function writeApiReference(program) {
  const checker = program.getTypeChecker();
  const sections = Object.entries(ENTRY_POINTS)
    .filter(([name]) => !name.startsWith("sagascope/core"))
    .map(([name, file]) => {
      const values = listValues(checker, program.getSourceFile(file));
      const body =
        name in GUIDES
          ? `${GUIDES[name]}:\n\n${values.map((value) => `\`${value.name}\``).join(", ")}`
          : values.map((value) => describeValue(checker, value)).join("\n");
      return `## \`${name}\`\n\n${body}\n`;
    });
  return [INTRODUCTION, ...sections].join("\n");
}

/** A module's exports by name, without types and deprecated names. */
function listValues(checker, sourceFile) {
  return checker
    .getExportsOfModule(checker.getSymbolAtLocation(sourceFile))
    .filter((exported) => !exported.declarations.some(ts.getJSDocDeprecatedTag))
    .map((exported) => ({
      name: exported.name,
      symbol: exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported,
    }))
    .filter(({ symbol }) => symbol.flags & ts.SymbolFlags.Value)
    .toSorted((one, other) => one.name.localeCompare(other.name, "en"));
}

/** A list item with the first sentence of the value's doc comment. */
function describeValue(checker, { name, symbol }) {
  // Do not copy a dependency's doc comment; name the package instead.
  const origin = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(
    symbol.valueDeclaration?.getSourceFile().fileName ?? "",
  );
  const comment = origin
    ? `Re-exported from \`${origin[1]}\`.`
    : ts.displayPartsToString(symbol.getDocumentationComment(checker));
  const [summary] = comment.replaceAll("\n", " ").split(/(?<=\.) /);
  return `- \`${name}\`: ${summary}`;
}
