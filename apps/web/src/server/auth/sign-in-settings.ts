import { z } from "zod";

const UNIT_MS: Readonly<Record<string, number>> = { s: 1e3, m: 60e3, h: 3_600e3, d: 86_400e3 };
const SESSION_MS_MAX = 365 * 86_400e3; // browsers keep a cookie for at most 400 days
const GROUP_ROLE = /^\s*([^=\s][^=]*?)\s*=\s*([a-z][a-z0-9-]{0,39})\s*$/;

export const flag = z
  .enum(["true", "false", "1", "0"], "must be true or false")
  .default("false")
  .transform((text) => text === "true" || text === "1");

/** Parses a duration such as `12h` or `1h30m` to milliseconds. */
export const sessionLength = z
  .string()
  .regex(/^(\d+[smhd])+$/, "must be a duration with s, m, h or d, such as 12h")
  .transform((text) =>
    [...text.matchAll(/(\d+)(\D)/g)].reduce(
      (sum, [, count, unit = ""]) => sum + Number(count) * (UNIT_MS[unit] ?? 0),
      0,
    ),
  )
  .refine((ms) => ms > 0 && ms <= SESSION_MS_MAX, "must be from 1s to 365d");

/** Parses `group=role,group=role`. Earlier pairs take precedence. */
export const groupRoles = z
  .string()
  .refine(
    (text) => text.split(",").every((pair) => GROUP_ROLE.test(pair)),
    "must be comma-separated group=role pairs, such as saga-admins=admin,on-call=responder",
  )
  .transform((text) =>
    text.split(",").map((pair) => {
      const [, group = "", role = ""] = GROUP_ROLE.exec(pair) ?? [];
      return { group, role };
    }),
  )
  .refine(
    (pairs) => new Set(pairs.map(({ group }) => group)).size === pairs.length,
    "lists a group twice",
  );
