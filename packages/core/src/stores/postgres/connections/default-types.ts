import type pg from "pg";
// @ts-expect-error pg-types does not declare this file
import textParsers from "pg-types/lib/textParsers.js";

type Parser = (text: string) => unknown;

const parsers = new Map<number, Parser>();
(textParsers as { init(register: (oid: number, parse: Parser) => void): void }).init((oid, parse) =>
  parsers.set(oid, parse),
);

/**
 * The default parsers of `pg`. Its parser table is global, so an application may have changed it with
 * `pg.types.setTypeParser` or `pg.defaults.parseInt8`, even before this module was loaded.
 */
export const DEFAULT_TYPES = {
  getTypeParser: (oid: number): Parser => parsers.get(oid) ?? String,
} as pg.CustomTypesConfig;
