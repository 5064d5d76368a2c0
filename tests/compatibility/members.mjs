import ts from "typescript";
import { createProgram, ENTRY_POINTS } from "../../scripts/docs/program.mjs";

/**
 * The public members of every published class and interface, as `Name.member` or `Name.static:member`. Inherited
 * members count, unless they come from the standard library or a dependency. An optional member ends with `?`.
 */
export function listPublicMembers() {
  const program = createProgram(new Map());
  const checker = program.getTypeChecker();
  const namesOf = (type) =>
    checker
      .getPropertiesOfType(type)
      .filter(({ declarations }) => declarations?.some(isPublic))
      .map(({ name, flags }) => (flags & ts.SymbolFlags.Optional ? `${name}?` : name));
  return Object.values(ENTRY_POINTS)
    .map((file) => checker.getSymbolAtLocation(program.getSourceFile(file)))
    .flatMap((entryPoint) => checker.getExportsOfModule(entryPoint))
    .flatMap((exported) => {
      const symbol =
        exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const isClass = symbol.flags & ts.SymbolFlags.Class;
      if (!isClass && !(symbol.flags & ts.SymbolFlags.Interface)) return [];
      const statics = isClass ? namesOf(checker.getTypeOfSymbol(symbol)) : [];
      return [
        ...namesOf(checker.getDeclaredTypeOfSymbol(symbol)),
        ...statics.map((name) => `static:${name}`),
      ].map((member) => ({ name: `${exported.name}.${member}`, isOfInterface: !isClass }));
    });
}

function isPublic(declaration) {
  return (
    !declaration.getSourceFile().fileName.includes("/node_modules/") &&
    !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) &&
    (ts.isIdentifier(declaration.name) || ts.isStringLiteral(declaration.name))
  );
}
