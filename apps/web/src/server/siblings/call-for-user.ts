import {
  callSibling,
  type Sibling,
  type SiblingFailure,
  type SiblingQuery,
} from "@sagascope/core/internal/siblings";
import { logError } from "../http/log.ts";

/** A query that a sibling console runs on behalf of a user. It returns null if the user has no access there. */
interface UserQuery<Answer> extends SiblingQuery<Answer> {
  /** The log's message if the query fails. */
  readonly problem: string;
}

/** Query a sibling console on behalf of a user, and log a failure. Never throws. */
export async function callForUser<Answer>(
  sibling: Sibling,
  { answer, problem, ...query }: UserQuery<Answer>,
  timeoutMs?: number,
): Promise<Answer | SiblingFailure> {
  const parse = (json: unknown): { readonly found: Answer | null } => ({
    found: json === null ? null : answer.parse(json),
  });
  const reply = await callSibling(sibling, { ...query, answer: { parse } }, timeoutMs);
  if ("found" in reply) return reply.found ?? { failed: "your account has no access there" };
  logError(problem, { sibling: sibling.name, cause: reply.failed });
  return reply;
}
