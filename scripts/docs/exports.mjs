// Compares the exports of the entry points with the docs. It only parses, because a type checker would take too long for the quick tier.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import ts from "typescript";

const CODE = /^```.*?^```|`[^`]+`/gms;
const PATH = "(?:sagascope|@sagascope/core)(?:/[\\w/-]+)?";
/** The ways in which a page says where names are: an import, "`a` and `b` from `path`", and a table row that ends with the path. */
const CLAIMS = [
  [new RegExp(`\\{([^{}]*)\\} from "(${PATH})"`, "g"), /(?<=^|,)\s*(?:type )?(\w+)/g],
  [
    new RegExp(`((?:\`\\w[^\`\\n]*\`(?:,|,? and|,? or)?\\s+)+)from \`(${PATH})\``, "g"),
    /`(?:await )?(\w+)[^`]*`/g,
  ],
  [new RegExp(`\\|([^|\\n]*)\\| \`(${PATH})\` \\|$`, "gm"), /`(\w+)`/g],
];

const modules = new Map();

/**
 * The exports of a source file.
 *
 * @returns {Map<string, () => ts.Node[]>} by name, a function that finds the declarations; none for a dependency's
 */
export function exportsOf(file) {
  if (!modules.has(file)) modules.set(file, parseExports(file, readFileSync(file, "utf8")));
  return modules.get(file);
}

/** Like {@link exportsOf}, for the given text of the file. */
export function parseExports(file, text) {
  const { statements } = ts.createSourceFile(file, text, ts.ScriptTarget.Latest);
  const declared = (statement) => statement.declarationList?.declarations ?? [statement];
  const local = (name) => statements.flatMap(declared).filter((node) => node.name?.text === name);
  return new Map(
    statements.flatMap((statement) => {
      if (!ts.isExportDeclaration(statement)) {
        const isExported = statement.modifiers?.some(
          ({ kind }) => kind === ts.SyntaxKind.ExportKeyword,
        );
        const names = isExported ? declared(statement).map(({ name }) => name.text) : [];
        return names.map((name) => [name, () => local(name)]);
      }
      const from = statement.moduleSpecifier?.text ?? "";
      const source = () =>
        /^(\.|@sagascope\/)/.test(from) ? exportsOf(createRequire(file).resolve(from)) : new Map();
      if (!statement.exportClause) return [...source()];
      return statement.exportClause.elements.map(({ name, propertyName = name }) => [
        name.text,
        () => source().get(propertyName.text)?.() ?? local(propertyName.text),
      ]);
    }),
  );
}

/** The names of the types in a declaration, outside its implementation. */
function typesIn(node) {
  if (ts.isBlock(node)) return [];
  const name = ts.isTypeReferenceNode(node)
    ? node.typeName
    : ts.isExpressionWithTypeArguments(node) && node.expression;
  const names = name?.text ? [name.text] : [];
  node.forEachChild((child) => void names.push(...typesIn(child)));
  return names;
}

/**
 * The exports that no page names in code. A type also counts as documented if the declaration of a documented export
 * mentions it, because users need its name for their own annotations and declarations.
 *
 * @param {Record<string, Map<string, () => ts.Node[]>>} entryPoints - the exports, by import path
 * @param {string[]} pages - Markdown
 */
export function findUndocumented(entryPoints, pages) {
  const named = new Set(
    pages.flatMap(
      (page) =>
        page
          .match(CODE)
          ?.join(" ")
          .match(/(?<![\w.])\w+/g) ?? [],
    ),
  );
  const all = Object.entries(entryPoints).flatMap(([path, exports]) =>
    [...exports].map(([name, find]) => ({ path, name, find, declaredName: find()[0]?.name.text })),
  );
  const documented = new Set(all.filter(({ name }) => named.has(name)));
  for (const { find } of documented) {
    const types = find().flatMap(typesIn);
    for (const other of all) if (types.includes(other.declaredName)) documented.add(other);
  }
  return all.filter((one) => !documented.has(one)).map(({ path, name }) => `${path} ${name}`);
}

/** The names for which a page gives an import path. */
export function listClaims(page) {
  return CLAIMS.flatMap(([claim, names]) =>
    [...page.matchAll(claim)].flatMap(([, list, path]) =>
      [...list.matchAll(names)].map(([, name]) => ({ path, name })),
    ),
  );
}
