import pg from "pg";

/** What a connection that names no schema uses, and so what `?schema=public` means too. */
export const DEFAULT_SCHEMA = "public";

/** The URL parameters of Prisma, of JDBC, and of drivers that pass unknown parameters to the server. */
const NAME_PARAMETER = "schema";
const PATH_PARAMETERS = ["currentSchema", "search_path"];
/** Entries of a search path that do not tell applications apart. */
const COMMON_SCHEMAS = ["", "$user", "pg_catalog", "pg_temp", "sagascope"];

/** PostgreSQL splits `options` at white space, unless a backslash precedes it. */
const OPTION_WORD = /(?:\\.|[^\s\\])+/gs;
const PATH_OPTION = /^(?:-c|--)?search[_-]path=(.*)$/is;
const PATH_ENTRY = /"((?:[^"]|"")*)"|[^\s,]+/g;

/**
 * The schema that a connection's URL or PGOPTIONS selects for the application's tables; undefined if they select none.
 * Sagascope's own tables are always in the schema `sagascope`, so this only reveals which environment a process belongs to.
 */
export function findSchemaSetting({
  connectionString = "",
  options,
}: Pick<pg.ClientConfig, "connectionString" | "options">): string | undefined {
  const query = new URLSearchParams(/\?([^#]*)/s.exec(connectionString)?.[1]);
  const name = query.get(NAME_PARAMETER);
  const paths = [
    name && pg.escapeIdentifier(name),
    ...PATH_PARAMETERS.map((parameter) => query.get(parameter)),
    findPathOption(query.get("options") || options),
  ].filter((path): path is string => Boolean(path));
  return paths.length === 0 ? undefined : schemaSettingOf(paths);
}

/** The schemas that search paths have before `public`, as one text that does not depend on how they are spelled. */
export function schemaSettingOf(paths: readonly string[]): string {
  const names = paths.flatMap((path) => {
    const entries = [...path.matchAll(PATH_ENTRY), [DEFAULT_SCHEMA]].map(
      ([bare, quoted]) => quoted?.replaceAll('""', '"') ?? bare?.toLowerCase() ?? "",
    );
    return entries.slice(0, entries.indexOf(DEFAULT_SCHEMA));
  });
  const own = new Set(names.filter((name) => !COMMON_SCHEMAS.includes(name)));
  return [...own].join(", ") || DEFAULT_SCHEMA;
}

function findPathOption(given: string | undefined): string | undefined {
  // The driver decides whether PGOPTIONS applies.
  const { connectionParameters } = new pg.Client({ options: given }) as pg.Client & {
    readonly connectionParameters: { readonly options?: string };
  };
  return (connectionParameters.options?.match(OPTION_WORD) ?? [])
    .flatMap((word) => PATH_OPTION.exec(word.replace(/\\(.)/gs, "$1"))?.[1] ?? [])
    .at(-1);
}
