// The values that database clients quote when a query fails. No column name says which of them are secret, so all are masked.
import type { Holder } from "./declared-names.ts";
import { MASK } from "./mask.ts";

/** How PostgreSQL and MySQL quote a value. The value may contain any character, so each pattern takes its whole line. */
const BY_SERVER = [
  /(\bKey \([^\r\n=]{1,256}\)=\()(?:[\s\S]{0,1024}?(?=\) (?:already exists|is not present|is still referenced))|[^\r\n]*)/g,
  /(\bFailing row contains \()(?:[\s\S]{0,4096}?(?=\)\.(?:$|[\r\n"`]))|[\s\S]*)/g,
  /((?:\binvalid input (?:syntax for type|value for enum) [\w .]{1,64}|\bmalformed array literal|\bfield value out of range): ")(?!(?:undefined|null|NaN)?")[^"]*/g,
  /(\bDuplicate entry ')(?:[\s\S]{0,1024}?(?=' for key)|[^\r\n]*)/g,
  /(\bIncorrect \w{1,16} value: ')[^']*/g,
];
/** Where Prisma and TypeORM begin to print a call's arguments. */
const ARGUMENTS =
  /\bInvalid `[^`\r\n]{1,200}` invocation|\bCould not find any entity of type "[^"\r\n]{1,200}" matching/;
const ARGUMENT =
  /(?<=(?:[:,[] |\n {1,64})")[^"\\\r\n]*(?:\\.[^"\\\r\n]*){0,256}(?="(?!:)|$)|(?<=: )\d{4,}\b/g;
/** Knex writes the values into the statement, except for PostgreSQL, and then adds ` - ` and the server's message. */
const STATEMENT =
  /\b(?:insert (?:ignore )?into \S{1,200} ?\(|update \S{1,200} set |from \S{1,200} (?:as \S{1,64} )?(?:where|(?:\w{1,5} ){0,2}join) )/i;
const LITERAL_OR_END =
  /'[^'\\]*(?:(?:\\[\s\S]|'')[^'\\]*){0,256}(?:'|$)|(?<=[ (])\d{4,}\b| - |\n {4}at /g;
/** Drizzle joins the values with commas, up to the end of its message. */
const DRIZZLE = /(?:\s|\\n)params: (?!\*{3}(?:$|[:.;)"']|\n {4}at | \())/;
const STACK_FRAME = "\n    at ";

const ANY_QUOTE =
  /Failed query: |Key \(|Failing row |invalid input |malformed array |out of range: |Duplicate entry |Incorrect |` invocation|" matching| - /;

/** Mask the parameters that the text of a failed query's error quotes. The statement, table and constraint are kept. */
export function maskQueryParameters(text: string): string {
  if (!ANY_QUOTE.test(text)) return text;
  const own = maskArguments(maskInlinedValues(maskDrizzleParams(text)));
  return BY_SERVER.reduce((left, pattern) => left.replace(pattern, `$1${MASK}`), own);
}

function maskDrizzleParams(text: string): string {
  if (!text.includes("Failed query: ")) return text;
  const masked = text.split(STACK_FRAME).map((part) => {
    const found = DRIZZLE.exec(part);
    const start = found === null ? part.length : found.index + found[0].length;
    return start === part.length ? part : part.slice(0, start) + MASK;
  });
  return masked.join(STACK_FRAME);
}

function maskArguments(text: string): string {
  const start = text.search(ARGUMENTS);
  return start < 0 ? text : text.slice(0, start) + text.slice(start).replace(ARGUMENT, MASK);
}

function maskInlinedValues(text: string): string {
  const start = text.includes(" - ") ? text.search(STATEMENT) : -1;
  if (start < 0) return text;
  let hasEnded = false;
  const statement = text.slice(start).replace(LITERAL_OR_END, (found) => {
    hasEnded ||= /^\s/.test(found);
    if (hasEnded) return found;
    return found.startsWith("'") ? `'${MASK}'` : MASK;
  });
  return text.slice(0, start) + statement;
}

/** The properties in which errors hold a query's values, each with a property that only such an error has beside it. */
const PARAMETER_KEYS: ReadonlyMap<string, string> = new Map([
  ["params", "query"], // Drizzle
  ["parameters", "query"], // TypeORM
  ["criteria", "entityClass"], // TypeORM
  ["sql", "sqlState"], // mysql2, with the values written in
]);

/** Whether a property of an error holds the values of its query. */
export function holdsQueryParameters(key: string, value: unknown, { entries }: Holder): boolean {
  const companion = PARAMETER_KEYS.get(key);
  if (companion === undefined && key !== "node") return false;
  const has = (wanted: string): boolean => entries.some(([name]) => name === wanted);
  if (!has("message")) return false;
  // Kysely attaches the query's syntax tree.
  return companion === undefined ? /QueryNode$/.test(Object(value).kind) : has(companion);
}
