import { z } from "zod";
import { askIssuer } from "./oidc-issuer.ts";

const NAMES_MAX = 100;
const LIST_DEPTH_MAX = 3;
const claimsSchema = z.record(z.string(), z.unknown());

export type Claims = Readonly<Record<string, unknown>>;

/** The payload of an ID token, without checking its signature; empty if the token is missing or malformed. */
export function claimsOfIdToken(idToken: string | null | undefined): Claims {
  try {
    const payload = Buffer.from(idToken?.split(".")[1] ?? "", "base64url");
    return claimsSchema.parse(JSON.parse(payload.toString()));
  } catch {
    return {};
  }
}

/**
 * Interpret the `email_verified` claim, which some issuers send as a string. If the claim is present, any value other
 * than true counts as unverified.
 */
export function addressClaimOf(claims: Claims): "verified" | "unverified" | "omitted" {
  const value = claims.email_verified;
  if (value === undefined || value === null) return "omitted";
  return value === true || value === "true" ? "verified" : "unverified";
}

/** The groups in a claim, given by its name or by a path such as `realm_access.roles`; undefined if it is absent. */
export function groupsOf(claims: Claims, name: string): readonly string[] | undefined {
  const value =
    claims[name] ??
    name.split(".").reduce<unknown>((at, key) => claimsSchema.safeParse(at).data?.[key], claims);
  if (value === undefined || value === null) return undefined;
  return [value].flat().filter((group): group is string => typeof group === "string");
}

/**
 * Whether the issuer says that it left the groups out, as Entra ID does above 200 groups. `_claim_names` is defined in
 * OpenID Connect Core, 5.6.2.
 */
export function areGroupsWithheld(claims: Claims, name: string): boolean {
  if (groupsOf(claims, name) !== undefined) return false;
  const elsewhere = claimsSchema.safeParse(claims._claim_names).data ?? {};
  return name in elsewhere || (name === "groups" && String(claims.hasgroups) === "true");
}

/** The names of the claims, without their values. Lists inside a claim are named too, such as `realm_access.roles`. */
export function claimNamesOf(claims: Claims): string[] {
  const listsIn = (value: unknown, path: string, depth: number): string[] => {
    if (Array.isArray(value)) return [path];
    const inner = depth < LIST_DEPTH_MAX ? claimsSchema.safeParse(value).data : undefined;
    return Object.entries(inner ?? {}).flatMap(([key, one]) =>
      listsIn(one, `${path}.${key}`, depth + 1),
    );
  };
  const names = Object.entries(claims).flatMap(([name, value]) =>
    value === undefined ? [] : [name, ...listsIn(value, name, 1)],
  );
  return [...new Set(names)].sort().slice(0, NAMES_MAX);
}

/**
 * The claims of an ID token that better-auth has verified, completed from the UserInfo endpoint if they lack the email
 * address or a claim that the settings depend on. Issuers may put groups and `email_verified` only there.
 *
 * @throws if the endpoint fails, because a claim that could not be fetched would be mistaken for one that the issuer
 *   omits
 */
export async function fetchClaims(
  endpoint: string | undefined,
  tokens: { readonly idToken?: string | undefined; readonly accessToken?: string | undefined },
  needs: { readonly groupsClaim: string | undefined; readonly addressClaim: boolean },
): Promise<Claims> {
  const signed = claimsOfIdToken(tokens.idToken);
  const { groupsClaim, addressClaim } = needs;
  const hasGroups = groupsClaim === undefined || groupsOf(signed, groupsClaim) !== undefined;
  const hasAddress = signed.email && (!addressClaim || addressClaimOf(signed) !== "omitted");
  if ((hasAddress && hasGroups) || endpoint === undefined) return signed;
  const headers = { authorization: `Bearer ${tokens.accessToken}` };
  const fetched = await askIssuer(endpoint, { headers });
  if (fetched.sub !== signed.sub) throw new Error("UserInfo describes another subject");
  const email = signed.email ?? fetched.email;
  // An "unverified" from UserInfo always applies, but a "verified" applies only if UserInfo names the same email
  // address.
  const applies = fetched.email === email || addressClaimOf(fetched) === "unverified";
  const verified = signed.email_verified ?? (applies ? fetched.email_verified : undefined);
  return { ...fetched, ...signed, email, email_verified: verified };
}
