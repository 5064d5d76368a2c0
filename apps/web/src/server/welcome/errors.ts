import { SagascopeError } from "@sagascope/core/errors";

/** The one-time secret is wrong, already used, or obsolete because an admin can already sign in. */
export class InviteRefusedError extends SagascopeError {
  readonly code = "INVITE_REFUSED";
  readonly fault = "caller";

  constructor(problem: string, consequence = "the first admin cannot be created") {
    super(`${consequence}: ${problem}`);
  }
}
