// The errors are those of Drizzle 0.45, Knex 3.3, Kysely 0.28, Prisma 7.10 and TypeORM 1.1.
import { expect, it } from "vitest";
import { maskQueryParameters } from "./query-parameters.ts";
import { createRedactor } from "./redactor.ts";

const redactor = createRedactor();
const QUERY = 'insert into "account" ("nick", "hint") values ($1, $2)';

it.each([
  [`Failed query: ${QUERY}\nparams: «ilse,one, two\nthree»`],
  [`Error: Failed query: ${QUERY}\nparams: «ilse»\n    at save (/shop/save.ts:1:1)`],
  [`Failed query: ${QUERY} params: «***,ilse»`],
  ["Key (nick, n)=(«ilse (2), 7») already exists."],
  ['Key (owner)=(«ilse») is not present in table "owner".'],
  ["Failing row contains («5, ilse, one\ntwo, -1, null»)."],
  [`${QUERY} - invalid input syntax for type uuid: "«ilse»"`],
  ["insert into `a` (`nick`) values ('«il\\'se - x»') - Duplicate entry '«il'se»' for key 'nick'"],
  [
    "select * from `a` where `nick` = '«il''se»' and `n` = «123456» limit 1 - SQLITE_ERROR: no such table: 'a'",
  ],
  ['Could not find any entity of type "account" matching: {\n    "nick": "«il\\"se»"\n}'],
  [
    '\nInvalid `prisma.account.create()` invocation:\n\n{\n  data: {\n    nick: "«ilse»",\n    n: «123456»,\n    tags: [\n      "«one»"\n    ],\n    ~~~\n?   n?: Int | Null\n  }\n}\n\nUnknown argument `tags`.',
  ],
])("masks what is marked in %j", (marked) => {
  const masked = marked.replace(/«[^»]*»/g, "***");
  expect(redactor.redactText(marked.replace(/[«»]/g, ""))).toBe(masked);
  expect(redactor.redactText(masked)).toBe(masked);
});

it.each([
  `Failed query: ${QUERY}\nparams: ***: duplicate key value violates unique constraint "nick"`,
  'Invalid `prisma.a.create()` invocation:\n\nMessage: `violates check constraint "a_n_check"`',
  'invalid input syntax for type uuid: "undefined"',
  "invalid params: 'size' - expected a number",
])("leaves %j readable", (text) => {
  expect(redactor.redactText(text)).toBe(text);
});

it.each([
  { query: QUERY, params: ["ilse"] },
  { query: QUERY, parameters: ["ilse"] },
  { entityClass: "account", criteria: { nick: "ilse" } },
  { node: { kind: "SelectQueryNode", where: { kind: "ValueNode", value: "ilse" } } },
])("masks the values that an error holds in %j, but not in other data", (fields) => {
  const error = Object.assign(new Error("failed"), fields);
  expect(JSON.stringify(redactor.redact({ error }).value)).not.toContain("ilse");
  expect(redactor.redact(fields).value).toEqual(fields);
});

// A quadratic pattern would need minutes for each of these.
it.each([
  ...["Key (", "Key (a)=(", "Key (a)=(\n", "Failing row contains (", "Duplicate entry '"],
  ...["Failed query: ", ': "\\"', "\\'", "''", "from a ", "\n "],
])("scans a long repetition of %j", (part) => {
  const text = `Invalid \`a\` invocation update a set ${part.repeat(10_000)} - x`;
  expect(maskQueryParameters(text)).toMatch(/^Invalid `a` invocation update a set /);
});
