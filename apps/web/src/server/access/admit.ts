import { findTokenGrant, type TokenGrant, type TokenLimits } from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import type { RequestHeaders } from "../http/api-exchange.ts";
import { bearerOf } from "../http/bearer.ts";
import { type Actor, lacksPermissionText, mayDo } from "./actor.ts";
import { HTTP_ROUTES, type HttpAccess } from "./http-routes.ts";

export interface Refusal {
  readonly kind: "refused";
  readonly status: 401 | 403;
  readonly message: string;
}

/** The token that was admitted to a route. */
export interface Admitted extends TokenGrant {
  readonly kind: "admitted";
}

/** The machine or topic that a request is for. */
export type Reach = { readonly machine: string } | { readonly topic: string };

/**
 * Admit an actor who has the permission that `HTTP_ROUTES` lists for the path. A path that is unlisted, or has another
 * kind of access rule, is always refused.
 */
export function admitActor(
  path: string,
  actor: Actor | undefined,
): { readonly kind: "admitted"; readonly actor: Actor } | Refusal {
  if (actor === undefined) return refused(401, "sign in first");
  const may = accessOf(path);
  if (may?.kind === "permission" && mayDo(actor, may.permission))
    return { kind: "admitted", actor };
  const permission = may?.kind === "permission" && !actor.mustEnrol ? may.permission : undefined;
  return refused(403, lacksPermissionText(actor, permission));
}

/**
 * Admit a bearer token if it has the scope that `HTTP_ROUTES` lists for the path.
 *
 * @param reach - the machine or topic requested. If omitted, the request covers the whole installation, so a token
 *   limited to machines or topics is refused.
 */
export async function admitToken(
  path: string,
  sql: Sql,
  headers: RequestHeaders,
  reach?: Reach,
): Promise<Admitted | Refusal> {
  const may = accessOf(path);
  if (may?.kind !== "token")
    return refused(403, "API tokens cannot access this: sign in to the console instead");
  const token = bearerOf(headers);
  if (token === undefined) return refused(401, "a bearer token is required");
  const grant = await findTokenGrant(sql, token);
  if (grant === undefined) return refused(401, "the token is not valid");
  if (![may.scope, ...(may.orScopes ?? [])].some((scope) => grant.scopes.includes(scope)))
    return refused(403, `the token lacks the scope '${may.scope}'`);
  const problem = grant.limits && beyondLimits(grant.limits, reach);
  return problem === undefined ? { kind: "admitted", ...grant } : refused(403, problem);
}

/**
 * The refusal message if the request is outside the token's limits. The message is the same whether or not the machine
 * or topic exists, so that a limited token cannot discover other names.
 */
function beyondLimits({ machines, topics }: TokenLimits, reach?: Reach): string | undefined {
  if (reach === undefined)
    return "a token that is limited to machines or topics cannot access this";
  if ("machine" in reach)
    return machines.includes(reach.machine)
      ? undefined
      : `the token is limited to the machines: ${machines.join(", ")}`;
  return topics.includes(reach.topic)
    ? undefined
    : `the token is limited to the topics: ${topics.join(", ")}`;
}

function accessOf(path: string): HttpAccess | undefined {
  return HTTP_ROUTES.find((route) => route.path === path && !route.methods.includes("OPTIONS"))
    ?.may;
}

function refused(status: 401 | 403, message: string): Refusal {
  return { kind: "refused", status, message };
}
