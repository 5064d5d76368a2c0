import { SagascopeError } from "../kernel/errors.ts";

/** Work remained after the last allowed round, usually because machines trigger each other in a cycle. */
export class NotQuietError extends SagascopeError {
  readonly code = "NOT_QUIET";
  readonly fault = "caller";
  /** The number of rounds that ran. */
  readonly rounds: number;

  constructor(rounds: number) {
    super(`still not idle after ${rounds} rounds: do machines trigger each other in a cycle?`);
    this.rounds = rounds;
  }
}
