import { SagascopeError } from "@sagascope/core/errors";

/**
 * The database's migration history does not match the migrations folder, or a migration could not be applied.
 * `migration` names the one at fault; no part of it, or of any later one, was applied.
 */
export class MigrationError extends SagascopeError {
  readonly code = "MIGRATION_FAILED";
  readonly fault = "infrastructure";
  readonly migration: string;

  constructor(migration: string, problem: string, options?: ErrorOptions) {
    super(`migration '${migration}' ${problem}`, options);
    this.migration = migration;
  }
}
