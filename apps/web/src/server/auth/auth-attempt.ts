import { AsyncLocalStorage } from "node:async_hooks";
import type { Admission } from "./admit-identity.ts";

/** What `serveAuth` and better-auth's hooks share during one request. */
export interface AuthAttempt {
  /** The session that an account change came with. better-auth may replace it with a new one. */
  readonly replaces?:
    | { readonly createdAt: Date; readonly method?: string | null | undefined }
    | undefined;
  admission?: Admission;
  /** The session that the request created. */
  opened?: { readonly id: string; readonly userId: string };
}

export const authAttempt: AsyncLocalStorage<AuthAttempt> = new AsyncLocalStorage();
