import { ODD_KEYS_NAME, oddKeys } from "@sagascope/core/internal/odd-keys";
import { createTRPCUntypedClient, httpLink, isTRPCClientError } from "@trpc/client";
import superjson from "superjson";
import { CommandFailedError, UsageError } from "../errors.ts";

superjson.registerCustom(oddKeys, ODD_KEYS_NAME); // as the console does

const ASK_TIMEOUT_MS = 60_000;

/** A console's procedures, called with a token. */
export interface ConsoleApi {
  /** @throws {UsageError} if the console refuses it @throws {CommandFailedError} if it cannot be reached or failed */
  query<Answer>(path: string, input?: unknown): Promise<Answer>;
  mutate<Answer>(path: string, input?: unknown): Promise<Answer>;
}

/** Statuses that say that the request, not the console, is at fault. */
const isRefusal = (status: number) =>
  status >= 400 && status < 500 && status !== 408 && status !== 429;

export function consoleApi(base: string, token: string): ConsoleApi {
  const url = new URL("/api/trpc", base);
  const call = async <Answer>(kind: "query" | "mutation", path: string, input: unknown) => {
    let status: number | undefined; // tRPC's error lacks it when the body is cut short
    const link = httpLink({
      url,
      transformer: superjson,
      headers: { authorization: `Bearer ${token}` },
      fetch: async (to, init) => {
        const signal = AbortSignal.timeout(ASK_TIMEOUT_MS);
        const response = await fetch(to, { ...(init as RequestInit), signal, redirect: "error" });
        status = response.status;
        return response;
      },
    });
    try {
      return (await createTRPCUntypedClient({ links: [link] })[kind](path, input)) as Answer;
    } catch (error) {
      throw isTRPCClientError(error) ? errorOf(url, status, error) : error;
    }
  };
  return {
    query: (path, input) => call("query", path, input),
    mutate: (path, input) => call("mutation", path, input),
  };
}

function errorOf(url: URL, status: number | undefined, error: Error & { shape?: unknown }): Error {
  if (status === undefined) {
    const { cause } = error;
    return new CommandFailedError(`the console at ${url.origin} cannot be reached`, { cause });
  }
  if (status === 401) return new UsageError("the console rejected the token");
  if (!error.shape) return new CommandFailedError(`${url.origin} answered ${status}`);
  const message = inputProblem(error.message) ?? error.message;
  return isRefusal(status) ? new UsageError(message) : new CommandFailedError(message);
}

/** Input that does not fit is told as zod's list of issues: the first of them, with its field. */
function inputProblem(said: string): string | undefined {
  if (!said.startsWith("[")) return undefined;
  try {
    const [issue] = JSON.parse(said) as { path?: string[]; message?: string }[];
    return issue && `${issue.path?.join(".")}: ${issue.message}`;
  } catch {
    return undefined;
  }
}
