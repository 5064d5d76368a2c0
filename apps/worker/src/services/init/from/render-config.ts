import { isCatchAllKey, pointerNames } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import { PASSWORD_VARIABLE } from "../../up/broker-password.ts";
import type { Additions } from "./additions.ts";
import type { UrlSetting } from "./broker-url.ts";
import { distinct } from "./collections.ts";
import { type Field, partsOf, ROUTING_KEY, SUBJECT } from "./fields.ts";
import { GENERIC_TYPE, PATTERN, SERVICE_PREFIX } from "./frameworks.ts";
import { isBareName } from "./guess-order-id.ts";
import { KEYS } from "./guess-types.ts";
import type { Intake, Observer, Plan, Source } from "./plan.ts";

/** Functions that the configuration defines only if an intake needs them. */
const HELPERS = {
  dotted: `const dotted = (...parts: unknown[]) => parts.filter((part) => (part ?? "") !== "").join(".");`,
  withoutIds: `// These keys contain ids, which are no part of the type.
const withoutIds = (key: unknown, ...values: unknown[]) =>
  values
    .reduce<string>((rest, value) => rest.replace(\`.\${value}.\`, "."), \`.\${key ?? ""}.\`)
    .split(".")
    .filter((word) => !/^\\d*$|\\d.*\\d.*\\d/.test(word))
    .join(".");`,
  patternOf: `// A NestJS pattern is text, or an object such as { cmd: "charge" }.
const patternOf = ({ pattern }: any) => (typeof pattern === "object" ? Object.values(pattern).join(".") : pattern);`,
  massTransit: `// A MassTransit consumer sends from its queue's address, and any other code from a temporary one.
const massTransit = {
  sourceFrom(_: unknown, json: any) {
    const address = json.sourceAddress ?? "_bus_";
    const sender = address.includes("_bus_") ? json.host?.assembly : address.split("?")[0].split("/").pop();
    return sender && \`${SERVICE_PREFIX}\${sender}\`;
  },
};`,
  nServiceBus: `const nServiceBus = {
  sourceFrom: ({ headers }: RawMessage) => headers["NServiceBus.OriginatingEndpoint"]?.replace(/^/, "${SERVICE_PREFIX}"),
  causationIdFrom: { header: "NServiceBus.RelatedTo" },
};`,
  quotedJson: `// These messages hold their JSON in a JSON string, alone or beside Kafka Connect's schema.
const quotedJson = (json: any): string | undefined => {
  const text = json?.schema === undefined ? json : json.payload;
  return typeof text === "string" && text.startsWith("{") ? text : undefined;
};`,
  withoutQuotes: `const withoutQuotes = (decode: Decode): Decode => (message) => {
  const text = quotedJson(JSON.parse(Buffer.from(message.body).toString()));
  return decode(text === undefined ? message : { ...message, body: Buffer.from(text) });
};`,
  withoutSchemaId: `// Schema Registry puts five bytes before the JSON.
const withoutSchemaId = (decode: Decode): Decode => (message) =>
  decode(message.body[0] === 0 ? { ...message, body: message.body.subarray(5) } : message);`,
  withoutTombstones: `const withoutTombstones = (decode: Decode): Decode => (message) =>
  message.properties.isTombstone ? "skip" : decode(message);`,
  publishedTo: `// Skip what another exchange has forwarded, because that exchange's intake stores it.
const publishedTo = (exchange: string, decode: Decode): Decode => (message) =>
  message.properties.exchange === exchange ? decode(message) : "skip";`,
};

const IMPORTS = [
  "type DecodeMessage",
  "decodeJson",
  "type RawMessage",
  "kafkaBroker",
  "kafkaDeadLetters",
  "rabbitMqBroker",
];

export interface RenderOptions {
  readonly url: UrlSetting;
  /** The package to import. */
  readonly library: string;
  /** How many messages the order id links, as "183 of 190". */
  readonly linked: string;
  /** Whether a .env that limits retention is written beside it. */
  readonly setsRetention: boolean;
  /** The module with Kafka's connection settings. */
  readonly connection?: string | undefined;
  readonly management?: string | undefined;
  readonly scope?: readonly string[] | undefined;
}

/** The text of sagascope.config.ts. Whatever came from the broker appears only in string literals. */
export function renderConfig(plan: Plan, options: RenderOptions): string {
  const sections = sectionsOf(plan, options, "bus", plan.idField);
  return [
    "// Written by `sagascope init --from`; edit it freely.",
    `// Events are stored unmasked, so ${options.setsRetention ? ".env keeps them for 30 days with" : "keep them for only 30 days: set"} SAGASCOPE_KEEP_EVENTS=30d.`,
    `import { defineProject } from ${literal(options.library)};`,
    ...preambleOf(plan, options, sections.join("\n"), ""),
    "",
    "export default defineProject({",
    `  name: ${literal(plan.name)},`,
    ...sections,
    "});",
    "",
  ].join("\n");
}

/**
 * The lines that an existing configuration lacks; none if it is complete.
 *
 * @param existing - its text
 */
export function renderAdditions(
  { plan, topic, extensions }: Additions,
  options: RenderOptions,
  existing: string,
): string[] {
  // The file's own `order` may name any field, so each entry names its own.
  const sections = sectionsOf(plan, options, topic, undefined);
  const preamble = preambleOf(plan, options, sections.join("\n"), existing).filter(Boolean);
  return [
    ...(preamble.length === 0 ? [] : ["// Above defineProject:", ...preamble]),
    ...(sections.length === 0 ? [] : ["// In these lists of defineProject:", ...sections]),
    ...extensions.flatMap(({ entry, name, list: setting, items }) => [
      `// In the ${setting} of the ${entry} ${literal(name)}:`,
      `  ${items.map(literal).join(", ")},`,
      ...(setting === "routingKeys" && items.some(isCatchAllKey)
        ? ["// And beside them:", "  catchAll: true,"]
        : []),
    ]),
  ];
}

/** The imports and definitions that `code` needs, directly or not, and that `existing` lacks. */
function preambleOf(plan: Plan, options: RenderOptions, code: string, existing: string): string[] {
  const { url, library, linked, connection, management, scope } = options;
  const { idField, prefix } = plan;
  const brokerSettings = [
    "url",
    ...(connection === undefined ? [] : ["connection"]),
    ...(management === undefined ? [] : [`management: ${literal(management)}`]),
    ...(scope === undefined ? [] : [`scope: ${list(scope)}`]),
  ];
  const definitions = {
    url: urlLines(url).join("\n"),
    broker: `const broker = ${plan.broker === "kafka" ? "kafkaBroker" : "rabbitMqBroker"}(${object(brokerSettings)});\n`,
    order: `// Check this: it is the order id of ${linked} sampled messages.
const order = { subjectFrom: ${setting(idField ?? SUBJECT)}${prefix && `, subjectPrefix: ${literal(prefix)}`} };`,
    Decode: `type Decode = DecodeMessage<"skip">;`,
    ...HELPERS,
  };
  const namesIn = (text: string): string[] =>
    text.replace(/"(\\.|[^"\\\n])*"|^\s*\/\/.*|\?\.\w+/gm, "").match(/\w+/g) ?? [];
  const used = new Set(namesIn(code));
  const lines: string[] = [];
  // A definition uses only earlier ones.
  for (const [name, text] of Object.entries(definitions).reverse()) {
    if (!used.has(name) || RegExp(`(const|type) ${name}\\b`).test(existing)) continue;
    lines.unshift(text);
    for (const one of namesIn(text)) used.add(one);
  }
  const known = namesIn(existing);
  const isMissing = (name: string) => used.has(name) && !known.includes(name);
  const imports = IMPORTS.filter((one) => isMissing(one.replace("type ", "")));
  const from = `${library}/brokers`;
  return [
    ...(imports.length === 0 ? [] : [`import { ${imports.join(", ")} } from ${literal(from)};`]),
    ...(connection && isMissing("connection")
      ? [`import connection from ${literal(connection)};`]
      : []),
    "",
    ...lines,
  ];
}

/** @param shared - the field that `order` names, and that an entry therefore need not */
function sectionsOf(
  plan: Plan,
  { connection }: RenderOptions,
  topic: string,
  shared: Field | undefined,
): string[] {
  const isKafka = plan.broker === "kafka";
  const topicSetting = `topic: ${literal(topic)}`;
  const observer = ({
    name,
    source,
    types,
    finalTypes = [],
    searchable = [],
    compareBy,
  }: Observer) =>
    object([
      `name: ${literal(name)}`,
      topicSetting,
      ...(source === undefined ? [] : [`source: ${literal(source)}`]),
      ...(types.length === 0 ? [] : [`types: ${list(types)}`]),
      ...(finalTypes.length === 0 ? [] : [`finalTypes: ${list(finalTypes)}`]),
      ...(searchable.length === 0 ? [] : [`searchable: ${list(searchable)}`]),
      ...(compareBy === undefined ? [] : [`compareBy: ${literal(compareBy)}`]),
    ]);
  const receiver = ({ name, address, types }: Plan["receivers"][number]) =>
    object([
      `name: ${literal(name)}`,
      `${isKafka ? "group" : "queue"}: ${literal(address)}`,
      topicSetting,
      `types: ${list(types)}`,
    ]);
  const source = ({ name, queue, copy, optional, idField, isQuoted }: Source) =>
    object([
      `name: ${literal(name)}`,
      connection === undefined
        ? `url, queue: ${literal(queue)}`
        : `adapter: kafkaDeadLetters({ url, connection, topic: ${literal(queue)} })`,
      ...(copy === undefined
        ? []
        : [`copy: { exchange: ${literal(copy.exchange)}, ${keysSetting(copy.routingKeys)} }`]),
      ...(optional ? ["optional: true"] : []),
      ...(idField === SUBJECT ? [] : ["...order"]),
      ...(isQuoted && idField.startsWith("/")
        ? [
            `subjectFrom: (_, json) => ${expression(idField, 'JSON.parse(quotedJson(json) ?? "{}")')}`,
          ]
        : idField === SUBJECT
          ? []
          : subjectSetting(idField, shared)),
    ]);
  return [
    ...section(
      "intakes",
      isKafka
        ? "Each intake reads through its own consumer group."
        : "Each intake gets copies through its own queue. Its keys are those of your queues' bindings.",
      plan.intakes.map((intake) => intakeCode(intake, topicSetting, shared)),
    ),
    ...section(
      "observers",
      "Who sends which types. Unless the messages name their sender, these are named after where they appear.",
      plan.observers.map(observer),
    ),
    ...section(
      "receivers",
      `One for each ${isKafka ? "consumer group" : "queue"}, with the known types that reach it. Give each its service's name.`,
      plan.receivers.map(receiver),
    ),
    ...section(
      "deadLetterSources",
      "Importing these removes no message.",
      plan.deadLetterSources.map(source),
    ),
  ];
}

function urlLines(url: UrlSetting): string[] {
  if (url.kind === "plain") return [`const url = ${literal(url.text)};`];
  if (url.kind === "variable")
    return [
      `const url = process.env.${url.name};`,
      `if (!url) throw new Error("set ${url.name} to the broker's URL");`,
    ];
  return [
    "// `sagascope up` asks for the password if this variable is not set.",
    `const password = process.env.${PASSWORD_VARIABLE};`,
    `if (!password) throw new Error("set ${PASSWORD_VARIABLE} to the broker's password");`,
    `const url = ${literal(url.before)} + encodeURIComponent(password) + ${literal(url.after)};`,
  ];
}

function section(name: string, comment: string, entries: readonly string[]): string[] {
  if (entries.length === 0) return [];
  const lines = entries.flatMap((entry) => `${entry},`.split("\n"));
  return [`  // ${comment}`, `  ${name}: [`, ...lines.map((line) => `    ${line}`), "  ],"];
}

function intakeCode(intake: Intake, topicSetting: string, shared: Field | undefined): string {
  const { name, routingKeys, rows } = intake;
  const from =
    routingKeys === undefined
      ? `{ topic: ${literal(name)} }`
      : `{ exchange: ${literal(name)}, ${keysSetting(routingKeys)} }`;
  const lines = [
    ...(rows.length === 0 ? ["// No message was sampled here, so check these settings."] : []),
    `broker, from: ${from}, ${topicSetting},`,
    ...(intake.idField === undefined && !intake.hasGenericType
      ? []
      : `decode: ${decodeCode(intake, shared)},`.split("\n")),
  ];
  return ["{", ...lines.map((line) => `  ${line}`), "}"].join("\n");
}

/** The keys are those of the services' own bindings, so a catch-all among them makes no further message routable. */
function keysSetting(keys: readonly string[]): string {
  return `routingKeys: ${list(keys)}${keys.some(isCatchAllKey) ? ", catchAll: true" : ""}`;
}

function decodeCode(intake: Intake, shared: Field | undefined): string {
  const { name, idField = SUBJECT, exceptions, type, rows, framework } = intake;
  const subjectFrom =
    exceptions.size === 0 ? subjectSetting(idField, shared) : [subjectByType(intake, idField)];
  const [field] = type.fields;
  const typeSettings =
    isComposite(intake) || type.variables || hasObjectPatterns(intake)
      ? [`typeFrom: (message, json: any) => ${typeExpression(intake)}`]
      : field === undefined
        ? []
        : [`typeFrom: ${setting(field)}`];
  const isAlwaysFound =
    field === ROUTING_KEY &&
    type.variables === undefined &&
    rows.length > 0 &&
    rows.every(({ values }) => values.has(field));
  const fallback =
    isAlwaysFound || (type.isQualified && field !== undefined) ? [] : [`type: ${literal(name)}`];
  const settings = [
    "...order",
    ...(framework === "massTransit" || framework === "nServiceBus" ? [`...${framework}`] : []),
    `source: ${literal(name)}`,
    ...(intake.hasGenericType ? [`genericType: ${literal(GENERIC_TYPE)}`] : []),
    ...typeSettings,
    ...fallback,
    ...(intake.hasIdHeader ? [`idFrom: { header: "id" }`] : []),
    ...subjectFrom,
  ];
  let code = `decodeJson(${object(settings)})`;
  if (intake.isQuoted) code = `withoutQuotes(${code})`;
  if (rows.some(({ hasSchemaId }) => hasSchemaId)) code = `withoutSchemaId(${code})`;
  // A CloudEvent gets its subject and type only from a `decodeJson` that is not wrapped.
  if (rows.length > 0 && rows.every(({ cloudEvent }) => cloudEvent)) return code;
  if (intake.hasTombstones) code = `withoutTombstones(${code})`;
  return intake.getsForwarded ? `publishedTo(${literal(name)}, ${code})` : code;
}

function subjectSetting(field: Field, shared: Field | undefined): string[] {
  return field === shared ? [] : [`subjectFrom: ${setting(field)}`];
}

function subjectByType(intake: Intake, usual: Field): string {
  const { rows, exceptions } = intake;
  // `subjectFrom` gets only a CloudEvent's data, so it tries the most specific name first.
  if (rows.some(({ cloudEvent }) => cloudEvent !== undefined)) {
    const fields = distinct([usual, ...exceptions.values()]).sort(
      (a, b) => Number(isBareName(a)) - Number(isBareName(b)),
    );
    return `subjectFrom: (message, json: any) => ${fields.map((one) => expression(one)).join(" ?? ")}`;
  }
  const cases = [...groupBy([...exceptions], ([, field]) => field)].flatMap(([field, entries]) => [
    ...entries.map(([type]) => `    case ${literal(type)}:`),
    `      return ${field === undefined ? "undefined" : expression(field)};`,
  ]);
  return [
    "subjectFrom(message, json: any) {",
    `  switch (${typeExpression(intake)}) {`,
    ...cases,
    "    default:",
    `      return ${expression(usual)};`,
    "  }",
    "}",
  ].join("\n");
}

function isComposite({ type: { isQualified, fields } }: Intake): boolean {
  return fields.length + Number(isQualified) > 1;
}

function hasObjectPatterns({ rows, routingKeys = [] }: Intake): boolean {
  return rows.some((row) => row.hasObjectPattern) || routingKeys.some((key) => key.startsWith("{"));
}

function typeExpression(intake: Intake): string {
  const { name, type } = intake;
  const partOf = (field: Field) => {
    const text =
      field === PATTERN && hasObjectPatterns(intake) ? "patternOf(json)" : expression(field);
    if (type.variables === undefined || !KEYS.includes(field)) return text;
    return `withoutIds(${[text, ...type.variables.map((one) => expression(one))].join(", ")})`;
  };
  const parts = [...(type.isQualified ? [literal(name)] : []), ...type.fields.map(partOf)];
  return isComposite(intake) ? `dotted(${parts.join(", ")})` : (parts[0] ?? literal(name));
}

/** A field as the value of a `…From` setting. */
function setting(field: Field): string {
  const [kind, name] = partsOf(field);
  if (kind === "key") return `(message: RawMessage) => ${expression(field)}`;
  return kind === "body" ? literal(name) : `{ ${kind}: ${literal(name)} }`;
}

/** Code that reads a field from `message` and `json`. */
function expression(field: Field, json = "json"): string {
  const [kind, name] = partsOf(field);
  if (kind === "header") return `message.headers[${literal(name)}]`;
  if (kind === "property") return `String(message.properties.${name} ?? "")`;
  const root = kind === "key" ? "JSON.parse(String(message.properties.key ?? null))" : json;
  const steps = pointerNames(name).map((step) =>
    /^[A-Za-z_]\w*$/.test(step) ? `?.${step}` : `?.[${literal(step)}]`,
  );
  return root + steps.join("");
}

/** On one line, unless a member has several. */
function object(members: readonly string[]): string {
  if (!members.some((member) => member.includes("\n"))) return `{ ${members.join(", ")} }`;
  const lines = members.flatMap((member) => `${member},`.split("\n"));
  return ["{", ...lines.map((line) => `  ${line}`), "}"].join("\n");
}

function list(texts: readonly string[]): string {
  return `[${texts.map(literal).join(", ")}]`;
}

/** A string literal without characters that an editor or terminal would hide or obey. */
export function literal(text: string): string {
  const escapeUnit = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(text).replace(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, (character) =>
    character.split("").map(escapeUnit).join(""),
  );
}
