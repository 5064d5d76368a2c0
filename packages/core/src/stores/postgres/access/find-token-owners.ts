import type { Sql } from "../sql.ts";

const FIND_OWNERS = `
  WITH RECURSIVE line AS (
    SELECT id, user_id, parent_ids FROM sagascope.api_token WHERE id = $1
    UNION
    SELECT parent.id, parent.user_id, parent.parent_ids
    FROM line JOIN sagascope.api_token parent ON parent.id = ANY (line.parent_ids)
  )
  SELECT DISTINCT user_id AS "userId" FROM line WHERE user_id IS NOT NULL ORDER BY 1`;

/**
 * The ids of the users who created a token, directly or through other tokens. Normally there is one, and there is none
 * if the first token was created on the command line. There are several if an earlier release recorded an ambiguous
 * parent; treat the token as belonging to each of them.
 */
export async function findTokenOwners(sql: Sql, tokenId: string): Promise<readonly string[]> {
  const rows = await sql.query<{ userId: string }>("find token owners", FIND_OWNERS, [tokenId]);
  return rows.map(({ userId }) => userId);
}
