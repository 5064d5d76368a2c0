import type pg from "pg";
// @ts-expect-error pg-types does not declare this file
import textParsers from "pg-types/lib/textParsers.js";
import { readJson } from "../../../kernel/read-json.ts";

type Parser = (text: string) => unknown;

const parsers = new Map<number, Parser>();
(textParsers as { init(register: (oid: number, parse: Parser) => void): void }).init((oid, parse) =>
  parsers.set(oid, parse),
);
const JSON_OIDS = { json: 114, jsonb: 3802 };
for (const oid of Object.values(JSON_OIDS)) parsers.set(oid, readJson);

/**
 * The default parsers of `pg`. Its parser table is global, so an application may have changed it with
 * `pg.types.setTypeParser` or `pg.defaults.parseInt8`, even before this module was loaded.
 */
export const DEFAULT_TYPES = {
  getTypeParser: (oid: number): Parser => parsers.get(oid) ?? String,
} as pg.CustomTypesConfig;
