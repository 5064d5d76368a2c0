import { parseCookies } from "better-auth/cookies";
import { z } from "zod";
import { decodeSegment } from "@/lib/paths.ts";
import { ssoFailureOf } from "@/lib/sso-refusals.ts";
import { UNREADABLE_FACTOR } from "@/lib/unreadable-factor.ts";
import { database } from "../database/database.ts";
import { spendCode } from "../limits/limits.ts";
import { signOutEverywhere } from "../people/sign-out-everywhere.ts";
import { auditSignIn, type SignIn, type SignInMethod } from "./audit-sign-in.ts";
import { auth } from "./auth.ts";
import { type AuthAttempt, authAttempt } from "./auth-attempt.ts";
import { handleAuth } from "./handle-auth.ts";
import { reencryptSecondFactors } from "./second-factor-secrets.ts";

const REASONS: Readonly<Record<string, string>> = {
  INVALID_EMAIL_OR_PASSWORD: "incorrect email or password",
  INVALID_CODE: "incorrect or reused code",
  INVALID_BACKUP_CODE: "incorrect or reused code",
  INVALID_TWO_FACTOR_COOKIE: "the sign-in has expired",
  TOO_MANY_ATTEMPTS_REQUEST_NEW_CODE: "too many attempts",
  ACCOUNT_TEMPORARILY_LOCKED: "too many attempts",
  [UNREADABLE_FACTOR.code]: "the second factor was encrypted with another secret",
  BANNED_USER: "the account is disabled",
};
const CLAIM_LENGTH_MAX = 200;

const answerSchema = z
  .object({ code: z.string().optional(), twoFactorRedirect: z.boolean().optional() })
  .catch({});

/** A request for better-auth, and the parts of its body that the console reads. */
export interface Passed {
  readonly forwarded: Request;
  readonly email?: string | undefined;
  readonly code?: string | undefined;
}

/** Pass a sign-in to better-auth and audit its result. If the entry cannot be written, the client gets no session. */
export async function runSignIn(
  method: SignInMethod,
  passed: Passed,
  address: string | undefined,
): Promise<Response> {
  const claimed = await findClaimedUser(method, passed); // read first, because better-auth deletes the challenge
  const attempt: AuthAttempt = {};
  const given =
    (await refuseUnreadableFactor(method, claimed)) ??
    (await authAttempt.run(attempt, () => handleAuth(passed.forwarded)));
  const { opened, admission } = attempt;
  const answer = (opened && (await findLateRefusal(method, opened, passed))) ?? given;
  const body = answerSchema.parse(
    await answer
      .clone()
      .json()
      .catch(() => undefined),
  );
  const user = (opened ? await findUser({ id: opened.userId }) : admission?.user) ?? claimed;
  const detail = {
    address: address ?? null,
    ...(admission && {
      identity: printable(admission.identity),
      claimedAddress: printable(admission.email),
      role: admission.role ?? null,
    }),
  };
  let result: Pick<SignIn, "outcome" | "reason">;
  if (opened && answer.status < 400) {
    result = { outcome: body.twoFactorRedirect ? "needs second factor" : "done" };
  } else if (method === "single sign-on") {
    result = { outcome: "failed", reason: ssoFailureOf(admission?.refusal) };
  } else {
    result = { outcome: "failed", reason: REASONS[body.code ?? ""] ?? "invalid request" };
  }
  await auditSignIn(database().pool, { method, user, detail, ...result });
  // Replace better-auth's vague error code with our own. better-auth refuses to link an unverified address before it
  // calls `validateUserInfo`, which would have supplied our code.
  const location = answer.headers.get("location");
  if (admission?.refusal && location) {
    answer.headers.set("location", location.replace("account_not_linked", admission.refusal));
  }
  return answer;
}

/** Re-encrypts first, because during a rolling restart a console with the previous secret may have written the factor. */
async function refuseUnreadableFactor(
  method: SignInMethod,
  user: SignIn["user"],
): Promise<Response | undefined> {
  if (user === undefined || method === "password") return undefined;
  const unreadable = await reencryptSecondFactors(user.id);
  return unreadable.length === 0 ? undefined : Response.json(UNREADABLE_FACTOR, { status: 409 });
}

/**
 * Revoke a newly created session and return a refusal if its authenticator code was already used (RFC 6238, 5.2), or if
 * the password was reset while it was being checked.
 */
async function findLateRefusal(
  method: SignInMethod,
  { id, userId }: NonNullable<AuthAttempt["opened"]>,
  { code = "" }: Passed,
): Promise<Response | undefined> {
  if (method === "single sign-on") return undefined;
  const { pool, prisma } = database();
  if (method === "authenticator code" && !(await spendCode(pool, userId, code))) {
    await prisma.session.deleteMany({ where: { id } });
    return Response.json({ code: "INVALID_CODE", message: "Invalid code" }, { status: 401 });
  }
  const passwords = await prisma.$queryRaw<unknown[]>`
    SELECT 1 FROM sagascope.account WHERE user_id = ${userId} AND password IS NOT NULL FOR SHARE`;
  if (passwords.length > 0) return undefined;
  await signOutEverywhere(prisma, userId);
  const refusal = { code: "INVALID_EMAIL_OR_PASSWORD", message: "Invalid email or password" };
  return Response.json(refusal, { status: 401 });
}

/** The existing user whom a request tries to sign in as. */
async function findClaimedUser(
  method: SignInMethod,
  { forwarded, email }: Passed,
): Promise<SignIn["user"]> {
  if (method === "password") return findUser({ email: printable(email ?? "") });
  if (method !== "authenticator code" && method !== "recovery code") return undefined;
  const { name } = (await auth().$context).createAuthCookie("two_factor");
  const cookie = parseCookies(forwarded.headers.get("cookie") ?? "").get(name) ?? "";
  const [identifier = ""] = printable(decodeSegment(cookie)).split(".");
  const challenge = await database().prisma.verification.findFirst({ where: { identifier } });
  return challenge ? findUser({ id: challenge.value }) : undefined;
}

async function findUser(where: { id: string } | { email: string }): Promise<SignIn["user"]> {
  const select = { id: true, email: true };
  return (await database().prisma.user.findUnique({ where, select })) ?? undefined;
}

function printable(text: string): string {
  return text.slice(0, CLAIM_LENGTH_MAX).replace(/[\p{Cc}\p{Cs}]/gu, "\uFFFD");
}
