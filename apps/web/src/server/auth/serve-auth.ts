import { appendAudit } from "@sagascope/core/internal";
import { fromPgPool } from "@sagascope/core/postgres";
import { TooManyRequestsError } from "../access/errors.ts";
import { database } from "../database/database.ts";
import { isDatabaseUnavailable } from "../database/is-database-unavailable.ts";
import { env } from "../env.ts";
import { clientAddress, countedAddress } from "../http/client-address.ts";
import { BodyTooLargeError, BodyTooSlowError, readBody } from "../http/read-body.ts";
import { isSameOrigin } from "../http/same-origin.ts";
import { countedEmail, countRateLimitedAttempt } from "../limits/limits.ts";
import { signOutEverywhere } from "../people/sign-out-everywhere.ts";
import { type AuthAttempt, authAttempt } from "./auth-attempt.ts";
import { AUTH_ROUTES, type AuthRoute } from "./auth-routes.ts";
import { findSession } from "./find-session.ts";
import { handleAuth } from "./handle-auth.ts";
import { PASSWORDS_OFF } from "./passwords-off.ts";
import { type Passed, runSignIn } from "./run-sign-in.ts";
import { secureStoredAccess } from "./secure-stored-access.ts";

const PREFIX = "/api/auth";
const BODY_BYTES_MAX = 16_384; // ample for a password, a code and an email address
const EMAIL_ATTEMPTS_PER_MINUTE = 10; // across all IP addresses

/** Serve sign-in, sign-out and changes to a user's own account. All other better-auth endpoints are closed. */
export async function serveAuth(request: Request): Promise<Response> {
  const path = new URL(request.url).pathname.slice(PREFIX.length);
  const route = Object.hasOwn(AUTH_ROUTES, path) ? AUTH_ROUTES[path] : undefined;
  if (route === undefined || route.method !== request.method) {
    return new Response(null, { status: 404 });
  }
  if (route.method === "POST" && !isSameOrigin(request.headers, env().SAGASCOPE_PUBLIC_URL)) {
    return refusal(403, "cross-origin request refused");
  }
  if (env().SAGASCOPE_OIDC_ONLY && !route.isPasswordless) {
    return Response.json({ code: "PASSWORDS_OFF", message: PASSWORDS_OFF }, { status: 403 });
  }
  try {
    const { pool, prisma } = database();
    const address = clientAddress(request.headers, env().SAGASCOPE_PROXIES);
    if (route.rateLimit)
      await countRateLimitedAttempt(pool, { ...route.rateLimit, who: countedAddress(address) });
    const passed = await withBody(request, address, route);
    if (route.perEmail && passed.email !== undefined) {
      const who = countedEmail(passed.email, env().BETTER_AUTH_SECRET);
      await countRateLimitedAttempt(pool, {
        what: "sign-in",
        who,
        perMinute: EMAIL_ATTEMPTS_PER_MINUTE,
      });
    }
    await secureStoredAccess();
    if (route.signsOut) await deleteSession(request.headers);
    const before = route.who === "anybody" ? undefined : await findSession(request.headers);
    const attempt: AuthAttempt = { replaces: before?.session };
    const answer =
      route.signsIn && !before
        ? await runSignIn(route.signsIn, passed, address)
        : await authAttempt.run(attempt, () => handleAuth(passed.forwarded));
    if (route.audit && answer.ok && before && !(route.isFirst && before.user.twoFactorEnabled)) {
      if (route.endsOthers)
        await signOutEverywhere(prisma, before.user.id, (attempt.opened ?? before.session).id);
      await auditAccountChange(before.user, route.audit);
    }
    return route.method === "GET" ? answer : trimmed(answer, route.answers ?? []);
  } catch (error) {
    return failure(error);
  }
}

/** better-auth reports a sign-out as done even if it could not delete the session, so it is deleted here first. */
async function deleteSession(headers: Headers): Promise<void> {
  const found = await findSession(headers);
  if (found) await database().prisma.session.deleteMany({ where: { id: found.session.id } });
}

/**
 * Copy the request with its body buffered, so that the size is checked before parsing. The body is always forwarded as
 * JSON: better-auth also accepts forms, whose email address would escape the rate limit.
 */
async function withBody(
  request: Request,
  address: string | undefined,
  { takes = [], sets = {} }: AuthRoute,
): Promise<Passed> {
  const { method, url } = request;
  const headers = new Headers(request.headers);
  // Pass on only the trusted IP address. better-auth stores it in the session, but ignores the header if it lists
  // several addresses.
  if (address === undefined) headers.delete("x-forwarded-for");
  else headers.set("x-forwarded-for", address);
  if (method === "GET") return { forwarded: new Request(url, { headers }) };
  const text = new TextDecoder().decode(await readBody(request, BODY_BYTES_MAX));
  headers.set("content-type", "application/json");
  headers.delete("content-length");
  const sent = fieldsOf(text);
  const fields = sent && {
    ...Object.fromEntries(takes.flatMap((name) => (name in sent ? [[name, sent[name]]] : []))),
    ...sets,
  };
  const body = fields === undefined ? text : JSON.stringify(fields);
  return {
    forwarded: new Request(url, { method, headers, body: body || null }),
    email: stringOrUndefined(sent?.email)?.toLowerCase().slice(0, 320),
    code: stringOrUndefined(sent?.code),
  };
}

/** Parse a JSON object body. Returns undefined for anything else, which better-auth then rejects. */
function fieldsOf(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const parsed: unknown = JSON.parse(text);
    if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) return undefined;
    return parsed as Record<string, unknown>;
  } catch {
    return undefined;
  }
}

function stringOrUndefined(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

async function auditAccountChange(
  user: { id: string; email: string },
  action: string,
): Promise<void> {
  const entry = {
    actor: user.email,
    action,
    target: `user:${user.id}`,
    outcome: "done",
    detail: {},
  };
  await fromPgPool(database().pool).transaction(action, (sql) => appendAudit(sql, [entry]));
}

/** Reduce a response to the listed fields and its cookies. */
async function trimmed(answer: Response, parts: readonly string[]): Promise<Response> {
  const body: unknown = await answer.json().catch(() => undefined);
  const given = typeof body === "object" && body !== null ? (body as Record<string, unknown>) : {};
  const shown = answer.ok ? parts : ["code", "message"];
  const kept = Object.fromEntries(
    shown.flatMap((part) => (part in given ? [[part, given[part]]] : [])),
  );
  const headers = new Headers({ "cache-control": "no-store" });
  for (const cookie of answer.headers.getSetCookie()) headers.append("set-cookie", cookie);
  return Response.json(kept, { status: answer.status, headers });
}

function failure(error: unknown): Response {
  if (error instanceof TooManyRequestsError) {
    const headers = { "retry-after": String(error.retryAfterSeconds) };
    return Response.json({ message: error.message }, { status: 429, headers });
  }
  if (error instanceof BodyTooLargeError) return refusal(413, error.message);
  if (error instanceof BodyTooSlowError) return refusal(408, error.message);
  if (isDatabaseUnavailable(error)) return refusal(503, "the database cannot be reached");
  throw error;
}

function refusal(status: number, message: string): Response {
  return Response.json({ message }, { status });
}
