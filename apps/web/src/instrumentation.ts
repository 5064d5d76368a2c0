/** Called once when the server starts. The services that it starts need Node, and must not run during a build. */
export async function register(): Promise<void> {
  // The build replaces this exact expression. Our server does not set the variable, so it must not be destructured.
  if (process.env.NEXT_RUNTIME !== "nodejs") return;
  if (!process.env.DATABASE_URL && !process.env.DATABASE_URL_FILE) return;
  const { watchAlerts } = await import("./server/alerts/watch-alerts.ts");
  watchAlerts();
  const { secureStoredAccess } = await import("./server/auth/secure-stored-access.ts");
  // If the database is unavailable, the first request with a session retries this and reports the error.
  await secureStoredAccess().catch(() => undefined);
  // `serve/main.mjs` is not part of the build, and finds the handler here.
  const { serveDirectly } = await import("./server/direct/serve-directly.ts");
  Object.assign(globalThis, { sagascopeServeDirectly: serveDirectly });
}
