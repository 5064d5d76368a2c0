// Checks of `@sagascope/core`, the package for applications, alone and beside `sagascope`.
import path from "node:path";
import { expect } from "@playwright/test";
import { ROOT } from "../fixtures/test-stack.ts";
import type { Folder } from "./folder.ts";

const CORE = "@sagascope/core";

/** Pack `@sagascope/core` into a folder and install it there. */
export async function installCore(folder: Folder): Promise<void> {
  await folder.run(`npm run pack:core "${folder.dir}"`, ROOT);
  await folder.run("npm install ./sagascope-core-*.tgz");
}

/** The entry points of the installed `@sagascope/core`, except the contract suites, which need Vitest. */
export function listCoreEntryPoints(folder: Folder): string[] {
  const { exports } = JSON.parse(folder.read(`node_modules/${CORE}/package.json`));
  return Object.keys(exports)
    .filter((key) => key !== "./core/testing")
    .map((key) => CORE + key.slice(1));
}

/** A project whose saga retries a reservation, and releases it if the card is declined. */
const projectSource = (from: string): string => `
  import { defineProject, NonRetryableError, RetryPolicy, sagaBuilder } from "${from}";
  export const calls: string[] = [];
  export const order = sagaBuilder<{ amount: number }>("order")
    .step("reserve", {
      async invoke() {
        if (calls.push("reserve") === 1) throw new Error("busy");
      },
      retry: new RetryPolicy({ maxAttempts: 2, baseMs: 10 }),
      compensate: async () => void calls.push("release"),
    })
    .step("charge", {
      async invoke(): Promise<string> {
        calls.push("charge");
        throw new NonRetryableError("declined");
      },
      retry: new RetryPolicy({ maxAttempts: 3, baseMs: 10 }),
    })
    .machine();
  export const project = defineProject({ name: "shop", machines: [order] });
  export default project;`;

/** An application that runs the project in the test kit and then in a worker, and prints what each did. */
const applicationSource = (from: string, project: string): string => `
  import { createClient, NoResultError } from "${from}/client/postgres";
  import { startWorker } from "${from}/worker";
  import { createMemoryEngine } from "${from}/testing";
  import { calls, order, project } from "${project}";
  async function placeOrder(client: ReturnType<typeof createClient>) {
    await client.start(order, process.argv[2], { amount: 1 });
    const error = await client.result(order, process.argv[2]).catch((error: unknown) => error);
    console.log("outcome", error instanceof NoResultError, calls.splice(0).join());
  }
  async function main() {
    await placeOrder(createMemoryEngine(project).client);
    const worker = await startWorker(project, { databaseUrl: process.env.DATABASE_URL });
    const client = createClient({ worker });
    await placeOrder(client);
    await Promise.all([client.close(), worker.stop()]);
  }
  main();`;

/** The package that a project imports, the one that runs it, and the module format of both. */
export interface Combination {
  readonly project: "sagascope" | typeof CORE;
  readonly worker: "sagascope" | typeof CORE;
  readonly format: "m" | "c";
}

/** Compile each combination with a strict `tsc`, and run it with plain Node, which has no loader to resolve the engine. */
export async function checkApplications(
  folder: Folder,
  databaseUrl: string,
  combinations: readonly Combination[],
): Promise<void> {
  const programs = combinations.map(({ project, worker, format }, index) => {
    folder.write(`shop/project-${index}.${format}ts`, projectSource(project));
    folder.write(
      `shop/main-${index}.${format}ts`,
      applicationSource(worker, `./project-${index}.${format}js`),
    );
    return `shop/main-${index}.${format}js`;
  });
  const tsc = path.join(ROOT, "node_modules/typescript-7/bin/tsc");
  await folder.run(
    `node "${tsc}" --ignoreConfig --strict --skipLibCheck --module node16 --types node shop/main-*ts`,
  );
  for (const [index, program] of programs.entries()) {
    const subject = `order-${path.basename(folder.dir).slice(-6)}-${index}`;
    const output = await folder.run(`DATABASE_URL="${databaseUrl}" node ${program} ${subject}`);
    expect(output.match(/^outcome .*/gm), program).toEqual(
      Array(2).fill("outcome true reserve,reserve,charge,release"),
    );
  }
}

/** Check that each entry point of `@sagascope/core` exports the very objects of its counterpart in `sagascope`. */
export async function checkSharedEngine(folder: Folder): Promise<void> {
  const compare = `
    const names = process.argv.slice(1);
    const aliases = "./node_modules/sagascope/apps/worker/bin/engine-aliases.mjs";
    Promise.all([aliases, ...names].map((name) => import(name))).then(([{ CORE_KEYS }, ...imported]) => {
      const differing = names.filter((name, index) => {
        const full = require("sagascope" + CORE_KEYS[name.replace("${CORE}", ".")].slice(1));
        return require(name) !== full || Object.keys(full).some((key) => imported[index][key] !== full[key]);
      });
      const secondCopy = Object.values(require.cache).filter(({ id, loaded }) => loaded && id.includes("@sagascope/core/dist/packages"));
      console.log(JSON.stringify([differing, secondCopy.length]));
    });`;
  const names = listCoreEntryPoints(folder).join(" ");
  expect(await folder.run(`node -e '${compare}' ${names}`)).toBe("[[],0]");
}
