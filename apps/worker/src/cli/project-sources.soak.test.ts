import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { env, execPath } from "node:process";
import { expect, it, onTestFinished } from "vitest";
import { binUrl, ROOT } from "../installation.ts";

const DECORATORS = { experimentalDecorators: true, emitDecoratorMetadata: true, target: "es2021" };
const NODE = env.SAGASCOPE_TEST_NODE_BIN
  ? path.join(env.SAGASCOPE_TEST_NODE_BIN, "node")
  : execPath;

/** Write the files to a temporary workspace, and import its `app/main.ts` the way the CLI imports a project. */
function run(files: Record<string, string | object>, installed: readonly string[] = []) {
  const root = mkdtempSync(path.join(os.tmpdir(), "sagascope-sources-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, content] of Object.entries({
    ...files,
    "app/start.mjs": 'import "./main.ts";',
  })) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(
      path.join(root, name),
      typeof content === "string" ? content : JSON.stringify(content),
    );
  }
  mkdirSync(path.join(root, "node_modules"));
  symlinkSync(path.join(root, "lib"), path.join(root, "node_modules/lib"));
  for (const name of installed)
    symlinkSync(path.join(ROOT, "node_modules", name), path.join(root, "node_modules", name));
  const { stdout, stderr } = spawnSync(NODE, ["--import", binUrl("register.mjs"), "start.mjs"], {
    cwd: path.join(root, "app"),
    env: {},
    encoding: "utf8",
  });
  return { stdout: stdout.trim(), stderr };
}

it.each([
  ["module", "module"],
  ["commonjs", "commonjs"],
  ["module", "commonjs"],
])(
  "NestJS injection by type works in an application of type %s that uses a workspace package of type %s with its own tsconfig paths",
  (app, lib) => {
    const output = run(
      {
        "base.json": { compilerOptions: DECORATORS },
        "app/package.json": { type: app },
        "app/tsconfig.json": {
          extends: "../base.json",
          compilerOptions: { paths: { "@/*": ["./*"] } },
        },
        "app/stock.ts": "export class Stock { count = 0 }",
        "app/main.ts": `import "reflect-metadata";
        import { Injectable, Module } from "@nestjs/common";
        import { NestFactory } from "@nestjs/core";
        import { Billing, providers } from "lib";
        @Injectable() class Orders { constructor(readonly billing: Billing) {} }
        @Module({ providers: [Orders, ...providers] }) class App {}
        NestFactory.createApplicationContext(App, { logger: ["error"] }).then((app) => {
          const { billing } = app.get(Orders);
          console.log(billing.stock.count, /lib.src.index.ts:6:/.test(billing.stack()));
        });`,
        "lib/package.json": { type: lib, exports: "./src/index.ts" },
        "lib/tsconfig.json": { files: [], references: [{ path: "./tsconfig.lib.json" }] },
        "lib/tsconfig.lib.json": {
          extends: "../base.json",
          compilerOptions: { paths: { "@/*": ["./src/*"] } },
          include: ["src"],
        },
        "lib/src/stock.ts": "export class Stock { count = 7 }",
        "lib/src/index.ts": `import { Injectable } from "@nestjs/common";
        import { Stock } from "@/stock";
        @Injectable()
        export class Billing {
          constructor(readonly stock: Stock) {}
          stack() { return new Error().stack; }
        }
        export const providers = [Billing, Stock];`,
      },
      ["@nestjs", "reflect-metadata", "typescript"],
    );
    expect(output).toEqual({ stdout: "7 true", stderr: "" });
  },
);

it.each(["module", "commonjs"])(
  "a workspace package of type %s is compiled with its own tsconfig options, and a missing typescript package is reported",
  (type) => {
    const { stdout, stderr } = run({
      "package.json": { type },
      "app/tsconfig.json": {},
      "app/main.ts":
        'import { Billing } from "../lib/billing.js"; console.log(Billing.name, Billing.url.endsWith("billing.ts"));',
      "lib/tsconfig.json": { compilerOptions: DECORATORS },
      "lib/billing.ts": `const Inject = (..._: unknown[]) => {};
      export class Billing { static url = import.meta.url; constructor(@Inject readonly key: string) {} }`,
    });
    expect(stdout).toBe("Billing true");
    expect(stderr).toMatch(/lib.tsconfig.json' sets emitDecoratorMetadata.*npm install typescript/);
  },
);

it.each([
  ["module", "installed"],
  ["module", "missing"],
  ["commonjs", "installed"],
  ["commonjs", "missing"],
])(
  "a project of type %s imports server-only, which is %s, and other packages as usual",
  (type, state) => {
    const installed = { "app/node_modules/server-only/index.js": 'throw new Error("client")' };
    const output = run({
      "app/package.json": { type },
      "app/tsconfig.json": {},
      ...(state === "installed" && installed),
      "app/node_modules/sdk/package.json": {
        exports: { "react-server": "./other.js", default: "./index.js" },
      },
      "app/node_modules/sdk/index.js": 'require("server-only"); exports.build = "default";',
      "app/main.ts": 'import "server-only"; import { build } from "sdk"; console.log(build);',
    });
    expect(output).toEqual({ stdout: "default", stderr: "" });
  },
);
