import { revokePersonalTokens } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { Prisma, PrismaClient } from "@sagascope/database";
import { z } from "zod";
import type { Actor } from "../access/actor.ts";
import { AccessNotFoundError, AccessRefusedError } from "../access/errors.ts";
import {
  isRole,
  knownPermissions,
  PERMISSIONS,
  type Permission,
  permissionsOf,
  ROLES,
} from "../access/permissions.ts";
import { audited } from "./audited.ts";
import { requireAdmin } from "./change-user.ts";
import { deleteInvalidLinks } from "./valid-links.ts";

const MACHINES_MAX = 200;

export const roleInput = z.object({
  name: z
    .string()
    .regex(
      /^[a-z][a-z0-9-]{0,39}$/,
      "use lowercase letters, digits and hyphens, beginning with a letter",
    )
    .refine((name) => !isRole(name), "a built-in role has this name"),
  description: z.string().trim().max(200).default(""),
  permissions: z.array(z.enum(PERMISSIONS)).min(1, "choose at least one permission"),
  /**
   * The machines that the role is limited to, and dead-letter sources as `source:<name>`. An empty list means no limit.
   */
  machines: z.array(z.string().min(1).max(200)).max(MACHINES_MAX).default([]),
  /** True only creates, and false only changes. If it is omitted, the role is created or replaced. */
  isNew: z.boolean().optional(),
});

export type RoleInput = z.infer<typeof roleInput>;

/** A role and its number of users. */
export interface RoleView {
  readonly name: string;
  readonly description: string;
  readonly permissions: readonly Permission[];
  readonly machines: readonly string[];
  readonly isBuiltIn: boolean;
  readonly people: number;
}

const DESCRIPTIONS = {
  viewer: "Read-only access",
  responder: "Replays, resolves and acts on instances",
  admin: "Full access, including users and settings",
} as const;

/** Built-in roles first, then custom roles by name. */
export async function listRoles(prisma: PrismaClient): Promise<readonly RoleView[]> {
  const [own, counts] = await Promise.all([
    prisma.role.findMany({ orderBy: { name: "asc" } }),
    prisma.user.groupBy({ by: ["role"], _count: true }),
  ]);
  const people = new Map(counts.map(({ role, _count }) => [role, _count]));
  const builtIn = ROLES.map((name) => ({
    name,
    description: DESCRIPTIONS[name],
    permissions: permissionsOf(name),
    machines: [],
    isBuiltIn: true,
    people: people.get(name) ?? 0,
  }));
  const theirs = own.map(({ name, description, permissions, machines }) => ({
    name,
    description,
    permissions: knownPermissions(permissions),
    machines,
    isBuiltIn: false,
    people: people.get(name) ?? 0,
  }));
  return [...builtIn, ...theirs];
}

/**
 * Create or update a role. The change applies from its users' next request.
 *
 * @throws {AccessRefusedError} if a new role's name is taken, a machine-limited role would have `administer`, or no
 *   admin would remain
 * @throws {AccessNotFoundError} if the role to change has been removed
 */
export async function saveRole(prisma: PrismaClient, actor: Actor, role: RoleInput): Promise<void> {
  if (role.machines.length > 0 && role.permissions.includes("administer")) {
    throw new AccessRefusedError(
      "a role with the administer permission cannot be limited to machines",
    );
  }
  const { name, description, machines } = role;
  const permissions = [...knownPermissions(role.permissions)];
  if (!permissions.includes("view")) permissions.unshift("view"); // every other permission depends on `view`
  await audited(prisma, actor, async (tx) => {
    await tx.$executeRaw`LOCK TABLE sagascope.role IN SHARE ROW EXCLUSIVE MODE`;
    const exists = (await tx.role.count({ where: { name } })) > 0;
    if (role.isNew === true && exists)
      throw new AccessRefusedError(`a role called '${name}' already exists: choose another name`);
    if (role.isNew === false && !exists) throw new AccessNotFoundError(`role '${name}'`);
    const data = { description, permissions, machines: [...new Set(machines)] };
    await tx.role.upsert({
      where: { name },
      create: { name, createdBy: actor.email, ...data },
      update: { ...data, updatedAt: new Date() },
    });
    await requireAdmin(tx);
    await deleteInvalidLinks(tx);
    const endedTokens = permissions.includes("administer") ? [] : await endTokensOfRole(tx, name);
    const detail = {
      permissions,
      machines: data.machines,
      ...(endedTokens.length > 0 ? { endedTokens } : {}),
    };
    return [undefined, { action: "role.save", target: `role:${name}`, detail }];
  });
}

/**
 * Revoke the personal API tokens of a role's users. A user who loses `administer` must not keep access through a token
 * that they created.
 */
async function endTokensOfRole(tx: Prisma.TransactionClient, role: string): Promise<string[]> {
  const ended: string[] = [];
  for (const { email } of await tx.user.findMany({ where: { role }, select: { email: true } })) {
    ended.push(...(await revokePersonalTokens(fromPrisma(tx), email)));
  }
  return ended;
}

/**
 * @throws {AccessRefusedError} if the role is still assigned
 * @throws {AccessNotFoundError}
 */
export async function removeRole(prisma: PrismaClient, actor: Actor, name: string): Promise<void> {
  await audited(prisma, actor, async (tx) => {
    await tx.$executeRaw`LOCK TABLE sagascope.role IN SHARE ROW EXCLUSIVE MODE`;
    const people = await tx.user.count({ where: { role: name } });
    if (people > 0)
      throw new AccessRefusedError(
        `${people} people still have the role '${name}': give them another role first`,
      );
    const { count } = await tx.role.deleteMany({ where: { name } });
    if (count === 0) throw new AccessNotFoundError(`role '${name}'`);
    return [undefined, { action: "role.remove", target: `role:${name}` }];
  });
}
