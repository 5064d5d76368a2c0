import fc from "fast-check";
import { expect, it } from "vitest";
import type { JsonObject } from "../../kernel/json.ts";
import { systemDocumentOf } from "../../projects/project-documents.ts";
import { asyncapiExamples } from "../../testing/fixtures/asyncapi/asyncapi-examples.ts";
import { tradingProjects } from "../../testing/fixtures/asyncapi/trading-projects.ts";
import { readForeignDocument } from "../foreign-document.ts";
import { outlineOf } from "../outline.ts";
import { selfContained } from "../self-contained.ts";
import { docsSite } from "./docs-site.ts";

type Schema = Record<string, unknown>;

const isSchema = (value: unknown): value is Schema =>
  typeof value === "object" && value !== null && !Array.isArray(value);
const entriesOf = (value: unknown) => Object.entries(value ?? {});

/** The path of every field of a schema. It shares no code with the site, and follows each reference once per path. */
function pathsOf(root: unknown, schema: unknown, path: string, refs: unknown[] = []): string[] {
  if (!isSchema(schema) || refs.includes(schema.$ref)) return [];
  const { $ref, items, prefixItems } = schema;
  const names = typeof $ref === "string" ? $ref.split("/").slice(1) : [];
  const target = $ref && names.reduce((at, name) => Object(at)[name], root);
  const below = (inner: unknown, at: string) => pathsOf(root, inner, at, refs);
  const field = (inner: unknown, at: string) => [at, ...below(inner, at)];
  const named = (name: string) => (path === "" ? name : `${path}.${name}`);
  const applied = [
    ...["allOf", "oneOf", "anyOf", "then", "else"].flatMap((word) => schema[word] ?? []),
    ...[schema.dependencies, schema.dependentSchemas].flatMap((all) => Object.values(all ?? {})),
  ];
  const tuple = Array.isArray(items) ? items : prefixItems;
  const isTyped = (inner: unknown) => isSchema(inner) && Object.keys(inner).length > 0;
  return [
    ...pathsOf(root, target, path, [...refs, $ref]),
    ...applied.flatMap((inner) => below(inner, path)),
    ...entriesOf(schema.properties).flatMap(([name, inner]) => field(inner, named(name))),
    ...entriesOf(schema.patternProperties).flatMap(([key, one]) => field(one, named(`/${key}/`))),
    ...[schema.additionalProperties].filter(isTyped).flatMap((one) => field(one, named("*"))),
    ...entriesOf(tuple).flatMap(([at, inner]) => field(inner, `${path}[${at}]`)),
    ...[items, schema.additionalItems, schema.contains].flatMap((one) => below(one, `${path}[]`)),
  ];
}

function pageOf(document: JsonObject): string {
  return docsSite([{ kind: "import", name: "a", document }]).get("import/a.html") ?? "";
}

function articleOf(page: string, key: string): string {
  return page.split("<article>").find((one) => one.includes(`id="message-${key}"`)) ?? "";
}

/** The paths that have no row, and that the page does not mark as repeated or as not shown. */
function omittedIn(article: string, paths: readonly string[]): string[] {
  if (article.includes("Only the first fields are shown.")) return [];
  const rows = [...article.matchAll(/<tr><td><code>(.*?)<\/code>.*<td>(.*?)<\/td><\/tr>/g)];
  const shown = new Set(rows.map(([, path]) => path));
  const repeats = [...article.matchAll(/([^ >]+) has the same fields as (the payload|[^ <;]+)/g)];
  const isBelow = (path: string, above = "") =>
    path.startsWith(above) && /^[.[]/.test(path.slice(above.length));
  const isCovered = (path: string): boolean =>
    shown.has(path) ||
    rows.some(([, at, meaning]) => meaning?.includes("not shown") && isBelow(path, at)) ||
    repeats.some(([, at = "", first]) => {
      const same = `${first === "the payload" ? "" : first}${path.slice(at.length)}`;
      return isBelow(path, at) && isCovered(same.replace(/^\./, ""));
    });
  return paths.filter((path) => !isCovered(path));
}

function expectEveryField(document: JsonObject): void {
  const { messages } = outlineOf(document);
  const page = pageOf(document);
  expect(messages).not.toEqual([]);
  for (const { key, payload, headers } of messages) {
    const article = articleOf(page, key);
    if (/x-schema-format|x-not-fetched/.test(JSON.stringify(payload ?? {})))
      expect(article).toContain("not shown");
    const paths = [...pathsOf(document, payload, ""), ...pathsOf(document, headers, "headers")];
    // An envelope's `data` is the table itself.
    const fields = paths.filter((path) => path !== "data");
    expect(omittedIn(article, fields), key).toEqual([]);
  }
}

function documentWith(message: unknown, schemas: unknown = {}): JsonObject {
  return {
    channels: { c: { address: "c", messages: { m: message } } },
    operations: { o: { action: "send", channel: { $ref: "#/channels/c" } } },
    components: { schemas },
  } as JsonObject;
}

it.each(asyncapiExamples())("the site shows every field of the example $file", async ({ text }) => {
  expectEveryField((await readForeignDocument(text, async () => [])).document);
});

it("the site shows every field of a project's messages, and of their envelopes", () => {
  for (const project of Object.values(tradingProjects()))
    expectEveryField(systemDocumentOf(project));
});

const leaf = fc.constantFrom<unknown>(
  { type: "string" },
  { type: "integer", minimum: 1 },
  { const: "x" },
  { type: "null" },
  true,
  { $ref: "#/components/schemas/A" },
  { $ref: "#/components/schemas/B" },
);

function schemaOfDepth(depth: number): fc.Arbitrary<unknown> {
  if (depth === 0) return leaf;
  const inner = fc.oneof({ arbitrary: schemaOfDepth(depth - 1), weight: 2 }, leaf);
  const list = fc.array(inner, { minLength: 1, maxLength: 3 });
  const named = fc.dictionary(fc.constantFrom("a", "b", "c", "constructor"), inner, { maxKeys: 3 });
  const keywords = Object.entries({
    properties: named,
    patternProperties: named,
    dependencies: named,
    additionalProperties: inner,
    items: fc.oneof(inner, list),
    additionalItems: inner,
    contains: inner,
    allOf: list,
    oneOf: list,
    anyOf: list,
    else: inner,
    $ref: fc.constant("#/components/schemas/B"),
  }).map(([word, value]) => value.map((one: unknown) => ({ [word]: one })));
  const parts = fc.array(fc.oneof(...keywords), { minLength: 1, maxLength: 2 });
  return parts.map((all) => Object.assign({}, ...all));
}

it("the site shows every field of a generated schema, or marks it as repeated or not shown", () => {
  fc.assert(
    fc.property(schemaOfDepth(3), schemaOfDepth(2), schemaOfDepth(1), (root, A, B) => {
      const payload = { properties: { root } };
      expectEveryField(documentWith({ payload, headers: B }, { A, B }));
    }),
  );
});

it.each([
  ["application/vnd.apache.avro;version=1.9.0", { type: "record", fields: [{ name: "id" }] }],
  ["application/vnd.google.protobuf;version=3", "message Order { string id = 1; }"],
])("the site says that it does not show the fields of %s", (schemaFormat, schema) => {
  const wrapped = { schemaFormat, schema };
  for (const message of [{ payload: wrapped }, { headers: wrapped }])
    expect(pageOf(selfContained(documentWith(message)))).toContain(
      `fields are not shown: the schema&#39;s format is ${schemaFormat}`,
    );
});

it("the site shows the headers that a message gets from a trait", () => {
  const traits = [{ headers: { properties: { tenant: { type: "string" } } } }];
  expect(pageOf(documentWith({ traits }))).toContain("<code>headers.tenant</code>");
});
