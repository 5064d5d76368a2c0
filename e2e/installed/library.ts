import path from "node:path";
import { expect } from "@playwright/test";
import { ROOT } from "../fixtures/test-stack.ts";
import type { Folder } from "./folder.ts";

/** Check that the entry points export the same objects to `import` and `require`, and pass a strict `tsc` from both. */
export async function checkEntryPoints(folder: Folder, names: readonly string[]): Promise<void> {
  const compare = `
    for (const name of process.argv.slice(1)) import(name).then((imported) => {
      const entries = Object.entries(require(name));
      console.log(entries.length > 0 && entries.every(([key, value]) => imported[key] === value));
    });`;
  const same = await folder.run(
    `node --no-experimental-require-module -e '${compare}' ${names.join(" ")}`,
  );
  expect(same.split("\n")).toEqual(names.map(() => "true"));

  const source = [
    ...names.map((name, index) => `export * as entry${index} from "${name}";`),
    `import { RetryPolicy } from "${names[0]}";`,
    "// @ts-expect-error: the types are not any",
    'new RetryPolicy({ maxAttempts: "3" });',
  ].join("\n");
  for (const file of ["build/types.mts", "build/types.cts"]) folder.write(file, source);
  const tsc = path.join(ROOT, "node_modules/typescript-7/bin/tsc");
  expect(
    await folder.run(`node "${tsc}" --strict --noEmit --module node16 --skipDefaultLibCheck`),
  ).toBe("");
}

/** Our declarations pass `exactOptionalPropertyTypes`. XState's do not, so its errors are ignored. Run after {@link checkEntryPoints}. */
export async function checkExactOptionals(folder: Folder): Promise<void> {
  const tsc = path.join(ROOT, "node_modules/typescript-7/bin/tsc");
  const errors = await folder.run(
    `node "${tsc}" --strict --exactOptionalPropertyTypes --noEmit --module node16 --skipDefaultLibCheck || true`,
  );
  expect(errors.split("\n").filter((line) => /^(?!node_modules\/xstate\/)\S/.test(line))).toEqual(
    [],
  );
}
