import { z } from "zod";
import { wire } from "@/trpc/wire.ts";
import { logError } from "../http/log.ts";
import { readBody } from "../http/read-body.ts";
import type { Sibling } from "./sibling-settings.ts";

const TIMEOUT_MS = 5_000;
const ANSWER_BYTES_MAX = 1_048_576;

/** Why a sibling console gave no answer. It never contains text sent by the sibling. */
export interface SiblingFailure {
  readonly failed: string;
}

/** A query that a sibling console runs on behalf of a user. It returns null if the user has no access there. */
interface SiblingQuery<Answer> {
  readonly path: string;
  readonly input: object;
  readonly answer: z.ZodType<Answer>;
  /** The log's message if the query fails. */
  readonly problem: string;
}

/**
 * Read only the plain `json` part of the tRPC wire format and ignore its type metadata, so that nothing a sibling sends
 * is deserialized into a class instance.
 */
const response = z.object({ result: z.object({ data: z.object({ json: z.unknown() }) }) });

/** Query a sibling console. Never throws. Follows no redirects, so that the token is sent only to the configured origin. */
export async function callSibling<Answer>(
  { name, origin, token }: Sibling,
  { path, input, answer, problem }: SiblingQuery<Answer>,
  timeoutMs: number = TIMEOUT_MS,
): Promise<Answer | SiblingFailure> {
  const signal = AbortSignal.timeout(timeoutMs);
  const query = encodeURIComponent(wire.stringify(input));
  let reply: Response | undefined;
  const fail = (failed: string): SiblingFailure => {
    logError(problem, { sibling: name, cause: failed });
    return { failed };
  };
  try {
    // The options are a separate variable because the CLI type-checks this file against Node's RequestInit, which has
    // no `cache` and would reject an inline literal.
    const init = {
      headers: { authorization: `Bearer ${token}` },
      redirect: "manual",
      cache: "no-store",
      signal,
    } as const;
    reply = await fetch(`${origin}/api/trpc/${path}?input=${query}`, init);
    if (reply.status !== 200) {
      await reply.body?.cancel();
      return fail(describeStatus(reply.status));
    }
    const body = new TextDecoder().decode(await readBody(reply, ANSWER_BYTES_MAX));
    const found = answer.nullable().parse(response.parse(JSON.parse(body)).result.data.json);
    return found ?? { failed: "your account has no access there" };
  } catch {
    if (signal.aborted) return fail(`it did not answer within ${timeoutMs / 1_000} s`);
    return fail(reply ? "its response could not be read" : "it could not be reached");
  }
}

function describeStatus(status: number): string {
  if (status === 401) return "it rejected the token in SAGASCOPE_SIBLING_TOKENS";
  if (status === 404) return "it answered HTTP 404, so it may need an upgrade";
  if (status >= 300 && status < 400) return "it answered with a redirect, which is not followed";
  return `it answered HTTP ${status}`;
}
