import { valueAt } from "../../kernel/json-pointer.ts";
import type { Sibling } from "./sibling-settings.ts";

const TIMEOUT_MS = 5_000;
const ANSWER_BYTES_MAX = 1_048_576;

/** Why a sibling console gave no answer. It never contains text sent by the sibling. */
export interface SiblingFailure {
  readonly failed: string;
}

/** A tRPC query of a sibling console. */
export interface SiblingQuery<Answer> {
  readonly path: string;
  /** Plain JSON. */
  readonly input?: object;
  /** The schema of the result; `parse` throws for an invalid one. */
  readonly answer: { parse(json: unknown): Answer };
}

/** Query a sibling console. Never throws. Follows no redirects, so that the token is sent only to the configured origin. */
export async function callSibling<Answer>(
  { origin, token }: Sibling,
  { path, input, answer }: SiblingQuery<Answer>,
  timeoutMs: number = TIMEOUT_MS,
): Promise<Answer | SiblingFailure> {
  const signal = AbortSignal.timeout(timeoutMs);
  const query = input ? `?input=${encodeURIComponent(JSON.stringify({ json: input }))}` : "";
  let reply: Response | undefined;
  try {
    // The options are a separate variable because the CLI type-checks this file against Node's RequestInit, which has
    // no `cache` and would reject an inline literal.
    const init = {
      headers: { authorization: `Bearer ${token}` },
      redirect: "manual",
      cache: "no-store",
      signal,
    } as const;
    reply = await fetch(`${origin}/api/trpc/${path}${query}`, init);
    if (reply.status !== 200) {
      await reply.body?.cancel();
      return { failed: describeStatus(reply.status) };
    }
    // Ignore the type metadata beside `json`, so that nothing a sibling sends is deserialized into a class instance.
    return answer.parse(valueAt(JSON.parse(await readAnswer(reply)), "/result/data/json"));
  } catch {
    if (signal.aborted) return { failed: `it did not answer within ${timeoutMs / 1_000} s` };
    return { failed: reply ? "its response could not be read" : "it could not be reached" };
  }
}

async function readAnswer({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  const write = (chunk: Uint8Array): void => {
    bytes += chunk.byteLength;
    if (bytes > ANSWER_BYTES_MAX) throw new RangeError("the answer is too large");
    chunks.push(chunk);
  };
  await body?.pipeTo(new WritableStream<Uint8Array>({ write }));
  return Buffer.concat(chunks).toString();
}

function describeStatus(status: number): string {
  if (status === 401) return "it rejected the token in SAGASCOPE_SIBLING_TOKENS";
  if (status === 404) return "it answered HTTP 404, so it may need an upgrade";
  if (status >= 300 && status < 400) return "it answered with a redirect, which is not followed";
  return `it answered HTTP ${status}`;
}
