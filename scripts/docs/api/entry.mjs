// One declaration of TypeDoc's model as Markdown.
import { ReflectionKind } from "typedoc";

/** @import { Comment, DeclarationReflection, SignatureReflection, SomeType } from "typedoc" */

/** The generic types that say nothing without their arguments. Others are shown by name alone. */
const WITH_ARGUMENTS =
  /^(Promise\w*|Readonly\w*|Record|Partial|Required|Pick|Omit|Exclude|Extract|NonNullable|\w*Iterable|Map|Set|Stored|Parameters|ReturnType)$/;
/** The parts of a step's options that `types.ts` merges into one table. */
const MERGED = [
  "Conditional",
  "Tolerant",
  "ToleranceFields",
  "Continuing",
  "CallRounds",
  "WaitRounds",
  "Inferring",
  "Awaiting",
];
const FIRST_PART = /^(?:ByFlag<)?(\w+)<.* & /;
/** Descriptions that have fewer characters than this in all are repeated, because that is easier to read than a reference. */
const REPEATED_MIN = 100;
/** A clause of a comment that only states a default. */
const DEFAULT = /(?:^|[.;] )[Dd]efault(?::|s to)? ((?:`[^`]*`|\.\d|[^.`])+)\.(?= |$)/;

/**
 * @param {DeclarationReflection} declaration
 * @param {Map<string, string>} rowOwners - the table rows that the page already shows, each with its type; gains this entry's
 * @returns {{ text: string, mentions: Set<string> }} the entry without its heading, and the names of the types in it
 */
export function entryOf(declaration, rowOwners) {
  const mentions = new Set();
  const blocks = blocksOf(declaration, (type) => typeText(type, mentions)).flatMap((block) =>
    block?.rows ? tableBlocks(block, declaration, rowOwners, mentions) : block,
  );
  return { text: blocks.filter(Boolean).join("\n\n"), mentions };
}

/** @typedef {(type: SomeType) => string} Show */

/** @param {DeclarationReflection} declaration @param {Show} show */
function blocksOf(declaration, show) {
  const { name, comment, signatures, type } = declaration;
  if (declaration.kindOf(ReflectionKind.Function))
    return signatureBlocks(`function ${name}`, signatures, show);
  if (declaration.kindOf(ReflectionKind.Variable))
    return [codeBlock(`const ${name}: ${show(type)}`), summaryOf(comment)];
  if (type) return [codeBlock(`type ${name} = ${show(type)}`), summaryOf(comment)];

  const bases = (declaration.extendedTypes ?? []).filter(
    (base) => base.reflection?.parent === declaration.parent,
  );
  const isInherited = (member) =>
    member.inheritedFrom && bases.some((base) => base.reflection.getChildByName([member.name]));
  const members = (declaration.children ?? []).filter(
    (member) =>
      !member.isDeprecated() &&
      !isInherited(member) &&
      !summaryOf(member.comment).startsWith("Set by `") &&
      !member.name.startsWith("~"),
  );
  const ofKind = (kind) => members.filter((member) => member.kindOf(kind));
  const isClass = declaration.kindOf(ReflectionKind.Class);
  return [
    summaryOf(comment),
    ...bases.map((base) => `Extends \`${show(base)}\`.`),
    ...ofKind(ReflectionKind.Constructor).flatMap((one) =>
      signatureBlocks(`new ${name}`, one.signatures ?? [], show),
    ),
    propertyTable(
      ofKind(ReflectionKind.Property),
      !isClass && /(Options|Definition|Settings|Policy)$/.test(name),
      show,
    ),
    ...ofKind(ReflectionKind.Method).flatMap((method) => [
      `### \`${name}.${method.name}\``,
      ...signatureBlocks(method.name + optionalMark(method), method.signatures, show),
    ]),
  ];
}

/**
 * Overloads repeat their text for the editor. Here each part is shown once, and a parameter as the last overload describes it.
 *
 * @param {string} head @param {SignatureReflection[]} signatures @param {Show} show
 */
function signatureBlocks(head, signatures, show) {
  if (signatures.length === 0) return [];
  const distinct = (read) => [...new Set(signatures.flatMap(read))];
  const genericsOf = ({ typeParameters = [] }) => typeParameters.filter((one) => one.comment);
  const lineOf = (signature) => {
    const generics = genericsOf(signature).map(({ name }) => name);
    const list = generics.length > 0 ? `<${generics.join(", ")}>` : "";
    const given = parameterText(signature, show);
    const isConstructor = signature.kindOf(ReflectionKind.ConstructorSignature);
    return `${head}${list}(${given})${isConstructor ? "" : `: ${show(signature.type)}`}`;
  };
  const tags = (tag, word) =>
    distinct(({ comment }) =>
      (comment?.getTags(tag) ?? []).map(({ content, typeAnnotation }) =>
        `${word} ${typeAnnotation ?? ""} ${textOf(content)}`
          .replace(/ +(?:\{(\w+)\} +)?/, (_, error) => (error ? ` \`${error}\` ` : " "))
          .replace(/[. ]*$/, "."),
      ),
    );
  const described = new Map(
    [...distinct(genericsOf), ...distinct(({ parameters = [] }) => parameters)]
      .filter((one) => one.comment)
      .map((one) => [one.name, `- \`${one.name}\`: ${summaryOf(one.comment)}`]),
  );
  return [
    codeBlock(distinct(lineOf).join("\n")),
    ...distinct(({ comment, parent }) => summaryOf(comment ?? parent.comment)),
    [...described.values()].join("\n"),
    [...tags("@returns", "Returns"), ...tags("@throws", "Throws")].join(" "),
  ];
}

/** @param {DeclarationReflection[]} properties @param {boolean} areOptions @param {Show} show */
function propertyTable(properties, areOptions, show) {
  const head = areOptions
    ? ["Option", "Type", "Default", "Description"]
    : ["Property", "Type", "Description"];
  const rows = properties
    .toSorted(
      (one, other) =>
        one.flags.isOptional - other.flags.isOptional || one.name.localeCompare(other.name, "en"),
    )
    .map((property) => {
      const { name, type, flags, comment } = property;
      // Only the property's own comment: that of its type may be a dependency's.
      const summary = summaryOf(comment).replace(/ Required\.$/, "");
      if (!areOptions)
        return [`\`${name}${optionalMark(property)}\``, `\`${show(type)}\``, summary];
      const fallback = flags.isOptional ? (DEFAULT.exec(summary)?.[1] ?? "") : "required";
      return [
        `\`${name}\``,
        `\`${show(type)}\``,
        fallback,
        summary.replace(DEFAULT, ".").replace(/^\. ?/, ""),
      ];
    });
  return { head, rows };
}

/**
 * A table without the rows that an earlier type of the page has too, and a line that names those for each such type.
 *
 * @param {{ head: string[], rows: string[][] }} table
 * @param {DeclarationReflection} declaration
 * @param {Map<string, string>} rowOwners
 * @param {Set<string>} mentions
 */
function tableBlocks({ head, rows }, declaration, rowOwners, mentions) {
  const ownerOf = (row) => rowOwners.get(row.join());
  const references = [...new Set(rows.flatMap((row) => ownerOf(row) ?? []))]
    .map((owner) => ({ owner, shared: rows.filter((row) => ownerOf(row) === owner) }))
    .filter(({ shared }) => shared.map((row) => row.at(-1)).join("").length >= REPEATED_MIN);
  const own = rows.filter((row) => !references.some(({ shared }) => shared.includes(row)));
  for (const { owner } of references) mentions.add(owner);
  if (declaration.kindOf(ReflectionKind.Interface))
    for (const row of own)
      if (row.at(-1) && !ownerOf(row)) rowOwners.set(row.join(), declaration.name);
  const cell = (text) => text.replaceAll("|", "\\|").replaceAll(/\n+/g, " ");
  const lines = [head, head.map(() => "---"), ...own].map(
    (row) => `| ${row.map(cell).join(" | ")} |`,
  );
  return [
    own.length > 0 ? lines.join("\n") : "",
    ...references.map(
      ({ owner, shared }) => `As in \`${owner}\`: ${shared.map(([name]) => name).join(", ")}.`,
    ),
  ];
}

/**
 * A type without the type arguments that exist only for inference.
 *
 * @param {SomeType} type
 * @param {Set<string>} mentions - collects the names of the types that are shown
 * @returns {string}
 */
function typeText(type, mentions) {
  const show = (inner) => typeText(inner, mentions);
  const operand = (context) => (inner) =>
    inner.needsParenthesis(context) || inner.declaration?.signatures
      ? `(${show(inner)})`
      : show(inner);
  switch (type.type) {
    case "reference": {
      const { name, typeArguments = [] } = type;
      if (name === "NoInfer") return show(typeArguments[0]);
      if (name === "OfContext") return `(({ context }) => ${show(typeArguments[2])})`;
      if (name === "OptionsWithSchema") return "SagaOptions & { input: Schema }";
      if (name === "ByFlag") return show(typeArguments[0]);
      if (name === "TypedStepOptions" || name === "ItemOptions")
        return show({
          type: "reference",
          name: name === "ItemOptions" ? "ForEachOptions" : "StepOptions",
        });
      if (name === "Failed") return "{ context: { error: SagaFailure } }";
      if (name === "BuilderOfSchema") return "SagaBuilder";
      if (name === "IfNotJson") return show(typeArguments[1]);
      if (["Loaded", "AsJson", "ResultToUndo"].includes(name))
        return `Stored<${show(typeArguments[0])}>`;
      if (name === "Notifying")
        return "{ notify?: (call: SagaCall & { round: number }) => unknown }";
      if (name === "ItemCompensation")
        return "(call: ItemCall & { result: Result }) => Promise<unknown>";
      if (!type.refersToTypeParameter) mentions.add(name);
      return WITH_ARGUMENTS.test(name) && typeArguments.length > 0
        ? `${name}<${typeArguments.map(show).join(", ")}>`
        : name;
    }
    case "union":
      // The compiler orders a union by when it first met each member, which depends on unrelated files.
      return [...new Set(type.types.map(operand("unionElement")))].toSorted().join(" | ");
    case "intersection":
      return type.types
        .filter((part) => !MERGED.includes((part.templateType ?? part).name))
        .map((part) =>
          part.type === "unknown" ? show(part) : operand("intersectionElement")(part),
        )
        .join(" & ");
    case "unknown":
      // TypeDoc gives only the text of an intersection with a union. Its first part names it.
      return show({ type: "reference", name: FIRST_PART.exec(type.name)?.[1] ?? type.name });
    case "array":
      return `${operand("arrayElement")(type.elementType)}[]`;
    case "typeOperator":
      return `${type.operator} ${show(type.target)}`;
    case "mapped":
      return `{ [${type.parameter} in ${show(type.parameterType)}]${type.optionalModifier === "+" ? "?" : ""}: ${show(type.templateType)} }`;
    case "reflection": {
      const { signatures: [call] = [], children = [], indexSignatures = [] } = type.declaration;
      const callText = (one) => `(${parameterText(one, show)}) => ${show(one.type)}`;
      if (call) return callText(call);
      const fields = [
        ...children.map(
          (one) =>
            `${one.name}${optionalMark(one)}: ${one.type ? show(one.type) : callText(one.signatures[0])}`,
        ),
        ...indexSignatures.map((one) => `[${parameterText(one, show)}]: ${show(one.type)}`),
      ];
      return `{ ${fields.join("; ")} }`;
    }
    default:
      return type.toString();
  }
}

/** @param {SignatureReflection} signature @param {Show} show */
function parameterText({ parameters = [] }, show) {
  return parameters
    .map(({ name, flags, defaultValue, type }) => {
      const shown = name === "__namedParameters" ? "options" : name;
      return `${flags.isRest ? "..." : ""}${shown}${flags.isOptional || defaultValue ? "?" : ""}: ${show(type)}`;
    })
    .join(", ");
}

/** @param {DeclarationReflection} member */
function optionalMark({ flags }) {
  return flags.isOptional ? "?" : "";
}

/** @param {Comment | undefined} comment */
function summaryOf(comment) {
  return textOf(comment?.summary ?? []);
}

/** @param {Comment["summary"]} parts */
function textOf(parts) {
  return parts
    .map(({ kind, text }) => {
      if (kind === "inline-tag") return `\`${text}\``;
      return kind === "code" ? text : text.replaceAll(/(?<!\n)\n(?!\n|- ) */g, " ");
    })
    .join("");
}

/** @param {string} code */
function codeBlock(code) {
  return `\`\`\`ts\n${code}\n\`\`\``;
}
