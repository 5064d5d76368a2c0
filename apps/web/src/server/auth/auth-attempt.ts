import { AsyncLocalStorage } from "node:async_hooks";
import type { Admission } from "./admit-identity.ts";

/** What `serveAuth` and better-auth's hooks share during one request. */
export interface AuthAttempt {
  /** The session from which an account change was requested. better-auth may replace that session with a new one. */
  readonly replaces?:
    | { readonly createdAt: Date; readonly method?: string | null | undefined }
    | undefined;
  admission?: Admission;
  /** The session that the request created. */
  opened?: { readonly id: string; readonly userId: string };
}

export const authAttempt: AsyncLocalStorage<AuthAttempt> = new AsyncLocalStorage();
