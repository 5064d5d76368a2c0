import { createHash, randomBytes } from "node:crypto";
import { InvalidConfigError } from "../../../kernel/errors.ts";
import { newId } from "../../../kernel/ids.ts";
import { queryShared } from "../query-shared.ts";
import type { Sql } from "../sql.ts";
import { writeRefusalOf } from "../write-refusal.ts";
import { checkTokenLimits, type TokenLimits } from "./token-limits.ts";

/** The scopes that a token can have. */
export const TOKEN_SCOPES = [
  "ingest",
  "read",
  "operate",
  "metrics",
  "administer",
  "client",
  "unmasked",
] as const;
export type TokenScope = (typeof TOKEN_SCOPES)[number];

const TOKEN_PREFIX = "sgs_";
const TOKEN_BYTES = 32;
/** The prefix with which a limited token's hash is stored. */
const LIMITED = "limited:";

const INSERT_TOKEN = `
  INSERT INTO sagascope.api_token (id, name, hash, scopes, created_by, expires_at, user_id, parent_ids, machines, topics)
  VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`;

const FIND_TOKEN = `
  SELECT id, name, scopes, machines, topics,
         coalesce(last_used_at < clock_timestamp() - interval '1 minute', true) AS stale
  FROM sagascope.api_token
  WHERE hash IN ($1, '${LIMITED}' || $1) AND revoked_at IS NULL AND (expires_at IS NULL OR expires_at > clock_timestamp())`;

const TOUCH_TOKEN = `UPDATE sagascope.api_token SET last_used_at = clock_timestamp() WHERE id = $1`;

/**
 * Create a token. Only its hash is stored, so the value is returned only here.
 *
 * @throws {InvalidConfigError} if the scopes conflict with each other or with the limits
 */
export async function createApiToken(
  sql: Sql,
  request: Partial<TokenLimits> & {
    readonly name: string;
    readonly scopes: readonly TokenScope[];
    /** The creator's name, for display only. The token's ancestry is determined by `userId` or `parentId`. */
    readonly createdBy: string;
    /** The user who creates the token. */
    readonly userId?: string;
    /** The token that creates this token. */
    readonly parentId?: string;
    readonly expiresAt?: Date;
  },
): Promise<{ readonly id: string; readonly token: string }> {
  if (request.scopes.includes("unmasked") && !request.scopes.includes("client")) {
    throw new InvalidConfigError("scopes", "must include 'client' with 'unmasked'");
  }
  const limits = checkTokenLimits(request.scopes, request);
  const id = newId();
  const token = TOKEN_PREFIX + randomBytes(TOKEN_BYTES).toString("base64url");
  await sql.query("create api token", INSERT_TOKEN, [
    id,
    request.name,
    (limits === undefined ? "" : LIMITED) + hashOf(token),
    request.scopes,
    request.createdBy,
    request.expiresAt ?? null,
    request.userId ?? null,
    request.parentId === undefined ? [] : [request.parentId],
    limits?.machines ?? [],
    limits?.topics ?? [],
  ]);
  return { id, token };
}

/** The result of checking a token. `forbidden`: it is valid but lacks the scope. */
export type TokenCheck =
  | { readonly kind: "valid"; readonly id: string; readonly name: string }
  | { readonly kind: "forbidden" }
  | { readonly kind: "unknown" };

/** Check a token by its hash, and record its last use to the minute. */
export async function checkApiToken(
  sql: Sql,
  token: string,
  scope: TokenScope,
): Promise<TokenCheck> {
  const found = await findApiToken(sql, token);
  if (found === undefined) return { kind: "unknown" };
  if (!found.scopes.includes(scope)) return { kind: "forbidden" };
  return { kind: "valid", id: found.id, name: found.name };
}

/** Like {@link findTokenGrant}, for callers that do not enforce token limits. Returns undefined for a limited token. */
export async function findApiToken(
  sql: Sql,
  token: string,
): Promise<
  { readonly id: string; readonly name: string; readonly scopes: readonly string[] } | undefined
> {
  const grant = await findTokenGrant(sql, token);
  return grant?.limits === undefined ? grant : undefined;
}

/** A valid token and what it may do. */
export interface TokenGrant {
  readonly id: string;
  readonly name: string;
  readonly scopes: readonly string[];
  readonly limits?: TokenLimits;
}

/** Find a valid token, and record its last use to the minute. The caller must enforce its limits. */
export async function findTokenGrant(sql: Sql, token: string): Promise<TokenGrant | undefined> {
  type Row = Omit<TokenGrant, "limits"> & TokenLimits & { readonly stale: boolean };
  const [row] = await queryShared<Row>(sql, "check api token", FIND_TOKEN, hashOf(token));
  if (row === undefined) return undefined;
  const { id, name, scopes, machines, topics, stale } = row;
  if (stale) {
    await queryShared(sql, "touch api token", TOUCH_TOKEN, id).catch((error: unknown) => {
      // Metrics and other reads must still answer while the database is read-only or full.
      if (writeRefusalOf(error) === undefined) throw error;
    });
  }
  const isLimited = machines.length + topics.length > 0;
  return isLimited ? { id, name, scopes, limits: { machines, topics } } : { id, name, scopes };
}

/** The token's id and name, if the token is valid and has the scope. */
export async function verifyApiToken(
  sql: Sql,
  token: string,
  scope: TokenScope,
): Promise<{ readonly id: string; readonly name: string } | undefined> {
  const check = await checkApiToken(sql, token, scope);
  return check.kind === "valid" ? { id: check.id, name: check.name } : undefined;
}

function hashOf(token: string): string {
  return createHash("sha256").update(token).digest("hex");
}
