#!/usr/bin/env node
// The command `sagascope`. A checkout runs its TypeScript sources; the installed package runs their compiled form.
import { existsSync } from "node:fs";
import { isCheckout } from "./engine-aliases.mjs";

const COMPILED = new URL("../../../dist/apps/worker/src/cli/main.mjs", import.meta.url);

if (isCheckout) await import("./typescript.mjs");
else if (!existsSync(COMPILED)) {
  console.error(
    "sagascope: this package was not built. Install a tarball from `npm pack`, or allow scripts when installing from git.",
  );
  process.exit(1);
}
const { main } = await (isCheckout ? import("../src/cli/main.ts") : import(COMPILED.href));

const stop = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => stop.abort());

const code = await main({
  argv: process.argv.slice(2),
  variables: process.env,
  setVariables: (variables) => Object.assign(process.env, variables),
  cwd: process.cwd(),
  signal: stop.signal,
  print: (line) => process.stdout.write(`${line}\n`),
  warn: (line) => process.stderr.write(`${line}\n`),
});

// The command is over, whatever timer or connection it may have left behind.
process.exit(code);
