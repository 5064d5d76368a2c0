// Serves the built console: `node serve/main.mjs PORT HOST`.
import { readFileSync } from "node:fs";
import path from "node:path";
import next from "next";
import { createGuardedServer, stopServer } from "./guarded-server.mjs";
import { installOwnKeys } from "./own-keys.mjs";

const [port = "3000", hostname = "127.0.0.1"] = process.argv.slice(2);
const proxies = Number(process.env.SAGASCOPE_PROXIES || 0);
const dir = path.resolve(import.meta.dirname, "..");

// Like Next's own standalone server, use the configuration recorded by the build: loading next.config.ts needs a compiler.
const built = JSON.parse(readFileSync(path.join(dir, ".next/required-server-files.json"), "utf8"));
built.config.experimental.isrFlushToDisk = false; // the installed package is read-only
process.env.__NEXT_PRIVATE_STANDALONE_CONFIG = JSON.stringify(built.config);

installOwnKeys(path.join(dir, ".next"));

let server;
// src/server/database/database.ts calls this when the database requires a newer release, which may happen during startup.
globalThis.sagascopeFail = (reason) => {
  console.error(reason);
  if (server === undefined) process.exit(1);
  void stopServer(server).then(() => process.exit(1));
};

const app = next({ dev: false, dir, hostname, port: Number(port) });
await app.prepare();
// Wait for src/instrumentation.ts and exit if it fails. Next.js runs it in the background and only logs a failure, so a
// console with invalid settings would keep listening. This Next.js module can only be loaded after `prepare`.
const { default: instrumentation } = await import(
  "next/dist/server/lib/router-utils/instrumentation-globals.external.js"
);
try {
  await instrumentation.ensureInstrumentationRegistered(dir, ".next");
} catch (error) {
  console.error(error.message.replace(/^.*instrumentation hook: /, ""));
  process.exit(1);
}
const handle = app.getRequestHandler();
// src/instrumentation.ts sets `sagascopeServeDirectly`, which serves the event endpoint and the client API without
// Next's router.
server = createGuardedServer(
  (request, response) => {
    // Liveness has its own route because /api/health also fails when no worker is alive, and that is no reason to
    // restart the console.
    if (request.url === "/livez") answerLiveness(response);
    else if (!globalThis.sagascopeServeDirectly?.(request, response))
      void handle(request, response);
  },
  { proxies },
);
server.on("upgrade", (_request, socket) => socket.destroy()); // the console uses no WebSockets or other upgrades
server.listen(Number(port), hostname);

/** A restart helps if the database rejects the password, because it reads the settings again. */
function answerLiveness(response) {
  if (globalThis.sagascopeIsPasswordRejected?.())
    response.writeHead(503).end("password-rejected\n");
  else response.end("ok\n");
}

for (const signal of ["SIGTERM", "SIGINT"]) {
  process.on(signal, () => void stopServer(server).then(() => process.exit(0)));
}
