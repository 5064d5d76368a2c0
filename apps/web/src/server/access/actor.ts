import {
  isAllowed,
  type Permission,
  permissionsOf,
  ROLE_BY_SCOPE,
  type Role,
} from "./permissions.ts";

/** A signed-in user or an API token, as seen by procedures and the audit log. */
export interface Actor {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  /** The name of a built-in or custom role. */
  readonly role: string;
  readonly permissions: readonly Permission[];
  /** The machines that this actor is limited to; absent if unrestricted. */
  readonly machines?: readonly string[];
  /** The request's session; absent for a token. */
  readonly sessionId?: string;
  /** The request's API token; absent for a user. `findTokenOwners` returns the user behind it. */
  readonly tokenId?: string;
  /**
   * Whether a second factor is required but not set up yet. While true, the user may do nothing but enrol a second
   * factor.
   */
  readonly mustEnrol?: boolean;
}

export function actorInRole(who: Pick<Actor, "id" | "name" | "email">, role: Role): Actor {
  return { ...who, role, permissions: permissionsOf(role) };
}

/** The refusal for an actor who lacks a permission. For a token, it names the scope to ask for. */
export function lacksPermissionText({ role, tokenId }: Actor, permission?: Permission): string {
  const refusal = `the role '${role}' may not do this`;
  if (permission === undefined) return refusal;
  if (tokenId === undefined) return `${refusal}: it lacks the permission '${permission}'`;
  const [scope] = ROLE_BY_SCOPE.findLast(([, granted]) => isAllowed(granted, permission)) ?? [];
  return `the token may not do this: it lacks the scope '${scope}'`;
}

/**
 * Whether the actor has the permission. Always false for an anonymous caller, and for a user who must first enrol a
 * second factor.
 */
export function mayDo(actor: Actor | undefined, permission: Permission): boolean {
  return actor !== undefined && actor.mustEnrol !== true && actor.permissions.includes(permission);
}
