export const PERMISSIONS = [
  "view", // see every page: instances, conversations, dead letters, documents
  "dryRun", // preview a replay
  "replay", // replay for real
  "resolve", // close a dead letter without a replay, and add notes to causes and instances
  "operate", // act on an instance (send, retry, resume, skip, compensate, terminate, restart, rewind, migrate), including dry runs
  "readAudit",
  "unseal", // see the original values of a dead letter's masked fields
  "replayEdited", // replay with edited data
  "erase", // permanently delete one customer's data
  "administer", // manage users, roles, tokens and settings
] as const;

export type Permission = (typeof PERMISSIONS)[number];

/** The single definition of the built-in roles. Custom roles are stored in the database. */
const PERMISSIONS_BY_ROLE = {
  viewer: ["view", "readAudit"],
  responder: ["view", "readAudit", "dryRun", "replay", "resolve", "operate"],
  admin: PERMISSIONS,
} as const satisfies Record<string, readonly Permission[]>;

/** A built-in role. */
export type Role = keyof typeof PERMISSIONS_BY_ROLE;

/** All built-in roles, least privileged first. */
export const ROLES = Object.keys(PERMISSIONS_BY_ROLE) as readonly Role[];

/** The console role that each token scope grants, most privileged first. Other scopes grant no role. */
export const ROLE_BY_SCOPE: readonly (readonly [scope: string, role: Role])[] = [
  ["administer", "admin"],
  ["operate", "responder"],
  ["read", "viewer"],
];

/** A built-in role's permissions; empty for any other name. */
export function permissionsOf(role: string | null | undefined): readonly Permission[] {
  return isRole(role) ? PERMISSIONS_BY_ROLE[role] : [];
}

/** Whether a built-in role has a permission. False for an unknown or missing role. */
export function isAllowed(role: string | null | undefined, permission: Permission): boolean {
  return permissionsOf(role).includes(permission);
}

/** Narrow a stored role name to a built-in role of this version. */
export function isRole(role: string | null | undefined): role is Role {
  return typeof role === "string" && Object.hasOwn(PERMISSIONS_BY_ROLE, role);
}

/** Keep only the permissions that this version knows, in the order of `PERMISSIONS`. */
export function knownPermissions(words: readonly string[]): readonly Permission[] {
  return PERMISSIONS.filter((permission) => words.includes(permission));
}
