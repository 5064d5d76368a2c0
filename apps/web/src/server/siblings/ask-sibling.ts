import { DISPLAY_STATUSES } from "@sagascope/core/internal/status";
import { z } from "zod";
import { wire } from "@/trpc/wire.ts";
import { logError } from "../http/log.ts";
import { readBody } from "../http/read-body.ts";
import type { SearchKind } from "../reads/search/parse-query.ts";
import type { SearchAnswer } from "../reads/search/search.ts";
import type { SearchHit } from "../reads/search/search-hit.ts";
import type { UserSearch } from "./search-for-user.ts";
import type { Sibling } from "./sibling-settings.ts";

const TIMEOUT_MS = 5_000;
const ANSWER_BYTES_MAX = 1_048_576;

/**
 * A sibling console's search results with absolute links, or the reason why the search failed. The reason never
 * contains text sent by the sibling.
 */
export type SiblingAnswer = SearchAnswer | { readonly failed: string };

const KINDS = {
  subject: "subject",
  instance: "instance",
  conversation: "conversation",
  letter: "letter",
  failure: "failure",
  envelope: "envelope",
  type: "type",
  machine: "machine",
} as const satisfies { [Kind in SearchKind]: Kind };

const hit = z.object({
  kind: z.enum(KINDS),
  id: z.string(),
  title: z.string(),
  subtitle: z.string(),
  href: z.string().startsWith("/"),
  exact: z.boolean(),
  displayStatus: z.enum(DISPLAY_STATUSES).optional().catch(undefined),
  remains: z.enum(["in-doubt", "in-effect"]).optional().catch(undefined),
  phase: z.string().optional(),
  attention: z.enum(["letters", "stuck", "overdue"]).optional().catch(undefined),
} satisfies Record<Exclude<keyof SearchHit, "at" | "retries">, z.ZodType>);
const group = z.object({ kind: z.enum(KINDS), hits: z.array(hit), more: z.boolean() });
const answer = z.object({ groups: z.array(group), indexing: z.array(z.string()).optional() });
/**
 * Read only the plain `json` part of the tRPC wire format and ignore its type metadata, so that nothing a sibling sends
 * is deserialized into a class instance.
 */
const response = z.object({ result: z.object({ data: z.object({ json: answer.nullable() }) }) });

/**
 * Search a sibling console on behalf of a user. Never throws. Follows no redirects, so that the token is sent only to
 * the configured origin.
 */
export async function askSibling(
  { name, origin, token }: Sibling,
  request: UserSearch,
  timeoutMs: number = TIMEOUT_MS,
): Promise<SiblingAnswer> {
  const signal = AbortSignal.timeout(timeoutMs);
  const input = encodeURIComponent(wire.stringify(request));
  let reply: Response | undefined;
  const fail = (failed: string): SiblingAnswer => {
    logError("a sibling console could not be searched", { sibling: name, cause: failed });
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
    reply = await fetch(`${origin}/api/trpc/search.forUser?input=${input}`, init);
    if (reply.status !== 200) {
      await reply.body?.cancel();
      return fail(describeStatus(reply.status));
    }
    const body = new TextDecoder().decode(await readBody(reply, ANSWER_BYTES_MAX));
    const found = response.parse(JSON.parse(body)).result.data.json;
    if (found === null) return { failed: "your account has no access there" };
    const groups = found.groups.map((one) => ({
      ...one,
      hits: one.hits.map((each) => ({ ...each, href: origin + each.href, at: undefined })),
    }));
    return { ...found, groups };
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
