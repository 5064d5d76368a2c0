import { sqlStateOf } from "@sagascope/core/internal/migrations";
import type pg from "pg";
import description from "../schema-description.json" with { type: "json" };

/**
 * An object that belongs to a member of the role that should own it. PostgreSQL gives an object to the role that
 * creates it, and the schema's owner and its other members can then neither use nor alter it.
 */
export interface Transfer {
  /** The role that owns the object now. */
  readonly role: string;
  /** The statement that gives the object to the right role. */
  readonly statement: string;
  /** Whether the current role may run the statement. */
  readonly isAllowed: boolean;
  /** What an administrator must run before `role` may run the statement; null if nothing. */
  readonly grant: string | null;
}

/** The names of Sagascope's own objects. Others in the schema belong to the application, and keep their owner. */
const NAMES = [
  "_prisma_migrations",
  "audit_entry",
  "instance_report",
  "oldest_release",
  // These functions are no longer in schema-description.json, but an older database's pending migrations replace or drop them.
  "expect",
  "keep_incident_alert",
  "misreading_of",
  "refuse_misread_command",
  "refuse_release_before",
  "resolve_token_creator",
  "skip_misread_notice",
  "token_parents",
  ...Object.keys(description).flatMap(
    (key) => /^(?:table|sequence|function) (\w+)/.exec(key)?.[1] ?? [],
  ),
];

/** From PostgreSQL 16 on, each membership has the options `INHERIT` and `SET`. */
const HAS_OPTIONS = "current_setting('server_version_num')::int >= 160000";
/** The privilege on a role that is needed to give it an object. */
const SET_ROLE = `CASE WHEN ${HAS_OPTIONS} THEN 'SET' ELSE 'MEMBER' END`;

/**
 * An object goes to the schema's owner, or else a partition to its table's owner, but only if its present owner
 * inherits that role's privileges and so loses nothing. A column's sequence follows its table. Views and functions come
 * last, because some run with their owner's privileges on the tables.
 */
const LIST_TRANSFERS = `
  WITH object AS (
    SELECT CASE c.relkind WHEN 'S' THEN 'SEQUENCE' WHEN 'v' THEN 'VIEW' ELSE 'TABLE' END AS kind, quote_ident(c.relname) AS name,
           c.relnamespace AS schema, c.relowner AS owner, p.relowner AS table_owner
    FROM pg_class c LEFT JOIN pg_inherits i ON i.inhrelid = c.oid LEFT JOIN pg_class p ON p.oid = i.inhparent
    WHERE c.relkind IN ('r', 'p', 'v', 'S') AND coalesce(p.relname, c.relname) = ANY ($1::name[])
      AND NOT (c.relkind = 'S' AND EXISTS (
        SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype IN ('a', 'i')))
    UNION ALL
    SELECT 'FUNCTION', format('%I(%s)', proname, oidvectortypes(proargtypes)), pronamespace, proowner, NULL
    FROM pg_proc WHERE proname = ANY ($1::name[])
  )
  SELECT pg_get_userbyid(o.owner) AS role, pg_has_role(o.owner, 'USAGE') AND pg_has_role(t.owner, ${SET_ROLE}) AS "isAllowed",
         CASE WHEN NOT pg_has_role(o.owner, t.owner, ${SET_ROLE})
              THEN format('GRANT %s TO %s WITH SET TRUE;', t.owner::regrole, o.owner::regrole) END AS "grant",
         format('ALTER %s sagascope.%s OWNER TO %I;', o.kind, o.name, pg_get_userbyid(t.owner)) AS statement
  FROM object o JOIN pg_namespace n ON n.oid = o.schema AND n.nspname = 'sagascope'
  CROSS JOIN LATERAL (
    SELECT CASE WHEN pg_has_role(o.owner, n.nspowner, 'USAGE') THEN n.nspowner
                WHEN pg_has_role(o.owner, o.table_owner, 'USAGE') THEN o.table_owner END AS owner) t
  WHERE t.owner <> o.owner
  ORDER BY o.kind IN ('VIEW', 'FUNCTION'), o.name`;

/** A member that has its own privileges on the schema, and owns the tables, needs to inherit nothing. */
const FIND_INHERIT_GRANT = `
  SELECT format(CASE WHEN ${HAS_OPTIONS} THEN 'GRANT %1$s TO %2$I WITH INHERIT TRUE, SET TRUE;'
                     ELSE 'ALTER ROLE %2$I INHERIT; GRANT %1$s TO %2$I;' END, n.nspowner::regrole, current_user) AS "grant"
  FROM pg_namespace n
  WHERE n.nspname = 'sagascope' AND pg_has_role(n.nspowner, 'MEMBER') AND NOT pg_has_role(n.nspowner, 'USAGE')
    AND (NOT (has_schema_privilege(n.oid, 'USAGE') AND has_schema_privilege(n.oid, 'CREATE'))
         OR EXISTS (SELECT FROM pg_class c WHERE c.relnamespace = n.oid AND c.relowner = n.nspowner AND c.relname = ANY ($1::name[])))`;

export const INSUFFICIENT_PRIVILEGE = "42501";
/** The SQLSTATEs of a lock timeout and a deadlock. */
export const LOCKED_SQLSTATES: ReadonlySet<string> = new Set(["55P03", "40P01"]);
/** The SQLSTATEs of a table that was dropped, or a catalog row that was changed, by another process meanwhile. */
const RACED_SQLSTATES: ReadonlySet<string> = new Set(["42P01", "XX000"]);

/** The objects that have the wrong owner. Reads only the catalog. */
export async function listTransfers(client: pg.Pool | pg.PoolClient): Promise<Transfer[]> {
  return (await client.query<Transfer>(LIST_TRANSFERS, [NAMES])).rows;
}

/**
 * Run the transfers that the current role may run, each in its own transaction, so that it locks one table at a time.
 * If a table stays locked, the rest is left for the next run.
 */
export async function transferExisting(client: pg.PoolClient): Promise<void> {
  for (const { statement, isAllowed } of await listTransfers(client)) {
    try {
      if (isAllowed) await client.query(statement);
    } catch (error) {
      const sqlState = sqlStateOf(error) ?? "";
      if (LOCKED_SQLSTATES.has(sqlState)) return;
      if (sqlState !== INSUFFICIENT_PRIVILEGE && !RACED_SQLSTATES.has(sqlState)) throw error;
    }
  }
}

/** In the open transaction, transfer the objects that were created since `before` was listed. */
export async function transferCreated(
  client: pg.PoolClient,
  before: readonly Transfer[],
): Promise<void> {
  const known = new Set(before.map(({ statement }) => statement));
  for (const { statement, isAllowed } of await listTransfers(client)) {
    if (!isAllowed || known.has(statement)) continue;
    // The transfer is refused if the new owner lacks CREATE on the schema. The migration itself is still valid then.
    await client.query(
      `DO $$ BEGIN ${statement} EXCEPTION WHEN insufficient_privilege THEN NULL; END $$`,
    );
  }
}

/** Who has to run which statements. */
export function transferAdvice(transfers: readonly Transfer[]): string {
  return [...new Set(transfers.map(({ role }) => role))]
    .map((owner) => {
      const own = transfers.filter(({ role }) => role === owner);
      const grants = [...new Set(own.flatMap(({ grant }) => grant ?? []))];
      const advice = `as role '${owner}' or a superuser, run: ${own.map(({ statement }) => statement).join(" ")}`;
      return grants.length === 0 ? advice : `${grantAdvice(grants.join(" "))}\nthen, ${advice}`;
    })
    .join("\n");
}

/** What to run if the current role is a member of the schema's owner, and lacks privileges because it inherits none. */
export async function findInheritAdvice(
  client: pg.Pool | pg.PoolClient,
): Promise<string | undefined> {
  const [row] = (await client.query<{ grant: string }>(FIND_INHERIT_GRANT, [NAMES])).rows;
  return row && grantAdvice(row.grant);
}

function grantAdvice(statements: string): string {
  return `as the administrator who created the roles, run: ${statements}`;
}
