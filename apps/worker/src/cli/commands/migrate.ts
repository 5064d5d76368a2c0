import { defineCommand } from "../command.ts";
import { checkIgnoredConsole, getDatabaseUrl } from "../database-url.ts";

export const migrate = defineCommand({
  summary: "Apply pending database migrations.",
  arguments: "ignored",
  run: async (invocation) => {
    const { checkDatabase } = await import("../../services/up/check-database.ts");
    const { migrate: applyMigrations } = await import("@sagascope/database/migrate");
    checkIgnoredConsole(invocation);
    const databaseUrl = invocation.env.directDatabaseUrl ?? getDatabaseUrl(invocation);
    await checkDatabase(databaseUrl);
    const applied = await applyMigrations(databaseUrl, undefined, {
      onWait: (reason) => invocation.output.note(reason),
    });
    const text = applied.length === 0 ? "nothing to apply" : `applied ${applied.join(", ")}`;
    invocation.output.result({ applied }, text);
  },
});
