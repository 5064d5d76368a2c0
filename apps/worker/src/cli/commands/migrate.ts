import { defineCommand } from "../command.ts";
import { checkIgnoredConsole, getDatabaseUrl } from "../database-url.ts";

export const migrate = defineCommand({
  summary: "Apply pending database migrations.",
  arguments: "ignored",
  run: async (invocation) => {
    const { migrate: applyMigrations } = await import("../../services/worker/migrate-database.ts");
    checkIgnoredConsole(invocation);
    const databaseUrl = invocation.env.directDatabaseUrl ?? getDatabaseUrl(invocation);
    const { applied } = await applyMigrations({
      databaseUrl,
      onWait: (reason) => invocation.output.note(reason),
    });
    const text = applied.length === 0 ? "nothing to apply" : `applied ${applied.join(", ")}`;
    invocation.output.result({ applied }, text);
  },
});
