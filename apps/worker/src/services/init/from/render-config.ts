import { isCatchAllKey, pointerNames } from "@sagascope/core/internal";
import { PASSWORD_VARIABLE } from "../../up/broker-password.ts";
import type { UrlSetting } from "./broker-url.ts";
import { distinct, groupBy } from "./collections.ts";
import { type Field, partsOf, ROUTING_KEY, SUBJECT } from "./fields.ts";
import { isBareName } from "./guess-order-id.ts";
import type { Intake, Plan } from "./plan.ts";

/** Functions that the configuration defines only if an intake needs them. */
const HELPERS = {
  dotted: `const dotted = (...parts: unknown[]) => parts.filter((part) => (part ?? "") !== "").join(".");`,
  unquoted: `// These messages hold their JSON in a JSON string.
const unquoted = (decode: Decode): Decode => (message) => {
  const text = Buffer.from(message.body).toString();
  return decode(text.startsWith('"{') ? { ...message, body: Buffer.from(JSON.parse(text)) } : message);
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

export interface RenderOptions {
  readonly url: UrlSetting;
  /** The package to import. */
  readonly library: string;
  /** How many messages the order id links, as "183 of 190". */
  readonly linked: string;
  /** Whether a .env that limits retention is written beside it. */
  readonly setsRetention: boolean;
}

/** The text of sagascope.config.ts. Whatever came from the broker appears only in string literals. */
export function renderConfig(plan: Plan, options: RenderOptions): string {
  const { url, library, linked, setsRetention } = options;
  const isKafka = plan.broker === "kafka";
  const brokerFunction = isKafka ? "kafkaBroker" : "rabbitMqBroker";
  const { idField, prefix, intakes } = plan;
  const fields = [idField, ...[...intakes, ...plan.deadLetterSources].map((one) => one.idField)];
  const needs = {
    dotted: intakes.some(isComposite),
    unquoted: intakes.some(hasQuoted),
    withoutSchemaId: intakes.some(hasSchemaIds),
    withoutTombstones: intakes.some(({ hasTombstones }) => hasTombstones),
    publishedTo: intakes.some(({ getsForwarded }) => getsForwarded),
  };
  const helpers = Object.entries(HELPERS).filter(([name]) => needs[name as keyof typeof needs]);
  const wraps = idField !== undefined && helpers.some(([name]) => name !== "dotted");
  const imports = [
    ...(wraps ? ["type DecodeMessage"] : []),
    ...(idField === undefined ? [] : ["decodeJson"]),
    ...(fields.some((field) => field?.startsWith("key:")) ? ["type RawMessage"] : []),
    brokerFunction,
  ];
  const subjectOf = (field: Field) =>
    field === SUBJECT ? [] : ["...order", ...subjectSetting(field, plan)];
  const service = ({ name, types }: Plan["receivers"][number], source?: string) =>
    object([
      `name: ${literal(name)}`,
      `topic: "bus"`,
      ...(source === undefined ? [] : [`source: ${literal(source)}`]),
      ...(types.length === 0 ? [] : [`types: ${list(types)}`]),
    ]);
  const source = ({ name, queue, copy, idField: field }: Plan["deadLetterSources"][number]) =>
    object([
      `name: ${literal(name)}`,
      "url",
      `queue: ${literal(queue)}`,
      ...(copy === undefined
        ? []
        : [`copy: { exchange: ${literal(copy.exchange)}, ${keysSetting(copy.routingKeys)} }`]),
      ...subjectOf(field),
    ]);
  const [sender, receiver] = isKafka ? ["Kafka", "consumer group"] : ["RabbitMQ", "queue"];
  return [
    "// Written by `sagascope init --from`; edit it freely.",
    `// Events are stored unmasked, so ${setsRetention ? ".env keeps them for 30 days with" : "keep them for only 30 days: set"} SAGASCOPE_KEEP_EVENTS=30d.`,
    `import { defineProject } from ${literal(library)};`,
    `import { ${imports.join(", ")} } from ${literal(library === "sagascope" ? "sagascope/brokers" : library)};`,
    "",
    ...urlLines(url),
    `const broker = ${brokerFunction}({ url });`,
    "",
    ...(idField === undefined
      ? []
      : [
          `// Check this: it is the order id of ${linked} sampled messages.`,
          `const order = { subjectFrom: ${setting(idField)}${prefix && `, subjectPrefix: ${literal(prefix)}`} };`,
          ...(wraps ? [`type Decode = DecodeMessage<"skip">;`] : []),
          ...helpers.map(([, code]) => code),
          "",
        ]),
    "export default defineProject({",
    `  name: ${literal(plan.name)},`,
    ...section(
      "intakes",
      isKafka
        ? "Each intake reads through its own consumer group."
        : "Each intake gets copies through its own queue. Its keys are those of your queues' bindings.",
      intakes.map((intake) => intakeCode(intake, plan)),
    ),
    ...section(
      "observers",
      `${sender} does not record who sends a message. Rename or split these, so that each is one service.`,
      plan.observers.map((observer) => service(observer, observer.source)),
    ),
    ...section(
      "receivers",
      `One for each ${receiver}, with the known types that reach it. Give each its service's name.`,
      plan.receivers.map((one) => service(one)),
    ),
    ...section(
      "deadLetterSources",
      "Importing these removes no message.",
      plan.deadLetterSources.map(source),
    ),
    "});",
    "",
  ].join("\n");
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

function intakeCode(intake: Intake, plan: Plan): string {
  const { name, routingKeys, rows } = intake;
  const from =
    routingKeys === undefined
      ? `{ topic: ${literal(name)} }`
      : `{ exchange: ${literal(name)}, ${keysSetting(routingKeys)} }`;
  const lines = [
    ...(rows.length === 0 ? ["// No message was sampled here, so check these settings."] : []),
    `broker, from: ${from}, topic: "bus",`,
    ...(intake.idField === undefined ? [] : `decode: ${decodeCode(intake, plan)},`.split("\n")),
  ];
  return ["{", ...lines.map((line) => `  ${line}`), "}"].join("\n");
}

/** The keys are those of the services' own bindings, so a catch-all among them makes no further message routable. */
function keysSetting(keys: readonly string[]): string {
  return `routingKeys: ${list(keys)}${keys.some(isCatchAllKey) ? ", catchAll: true" : ""}`;
}

function decodeCode(intake: Intake, plan: Plan): string {
  const { name, idField = "", exceptions, type } = intake;
  const subjectFrom =
    exceptions.size === 0 ? subjectSetting(idField, plan) : [subjectByType(intake, idField)];
  const [field] = type.fields;
  const typeSettings = isComposite(intake)
    ? [`typeFrom: (message, json: any) => ${typeExpression(intake)}`]
    : field === undefined
      ? []
      : [`typeFrom: ${setting(field)}`];
  const isAlwaysFound =
    field === ROUTING_KEY &&
    intake.rows.length > 0 &&
    intake.rows.every(({ values }) => values.has(field));
  const fallback =
    isAlwaysFound || (type.isQualified && field !== undefined) ? [] : [`type: ${literal(name)}`];
  const settings = [`source: ${literal(name)}`, ...typeSettings, ...fallback, ...subjectFrom];
  let code = `decodeJson(${object(["...order", ...settings])})`;
  if (hasQuoted(intake)) code = `unquoted(${code})`;
  if (hasSchemaIds(intake)) code = `withoutSchemaId(${code})`;
  if (intake.hasTombstones) code = `withoutTombstones(${code})`;
  return intake.getsForwarded ? `publishedTo(${literal(name)}, ${code})` : code;
}

function subjectSetting(field: Field, { idField }: Plan): string[] {
  return field === idField ? [] : [`subjectFrom: ${setting(field)}`];
}

function subjectByType(intake: Intake, usual: Field): string {
  const { rows, exceptions } = intake;
  // `subjectFrom` gets only a CloudEvent's data, so it tries the most specific name first.
  if (rows.some(({ cloudEvent }) => cloudEvent !== undefined)) {
    const fields = distinct([usual, ...exceptions.values()]).sort(
      (a, b) => Number(isBareName(a)) - Number(isBareName(b)),
    );
    return `subjectFrom: (message, json: any) => ${fields.map(expression).join(" ?? ")}`;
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

function hasQuoted({ rows }: Intake): boolean {
  return rows.some(({ isQuoted }) => isQuoted);
}

function hasSchemaIds({ rows }: Intake): boolean {
  return rows.some(({ hasSchemaId }) => hasSchemaId);
}

function typeExpression(intake: Intake): string {
  const { name, type } = intake;
  const parts = [...(type.isQualified ? [literal(name)] : []), ...type.fields.map(expression)];
  return isComposite(intake) ? `dotted(${parts.join(", ")})` : (parts[0] ?? literal(name));
}

/** A field as the value of a `…From` setting. */
function setting(field: Field): string {
  const [kind, name] = partsOf(field);
  if (kind === "key") return `(message: RawMessage) => ${expression(field)}`;
  return kind === "body" ? literal(name) : `{ ${kind}: ${literal(name)} }`;
}

/** Code that reads a field from `message` and `json`. */
function expression(field: Field): string {
  const [kind, name] = partsOf(field);
  if (kind === "header") return `message.headers[${literal(name)}]`;
  if (kind === "property") return `String(message.properties.${name} ?? "")`;
  const root = kind === "key" ? "JSON.parse(String(message.properties.key ?? null))" : "json";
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
