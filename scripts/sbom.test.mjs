import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fromRoot } from "./steps/paths.mjs";

let dir;
let bill;
let stdout;

beforeAll(() => {
  dir = mkdtempSync(path.join(os.tmpdir(), "sagascope-sbom-"));
  const file = path.join(dir, "bill.json");
  // The script must work offline, without contacting a registry.
  const env = {
    ...process.env,
    npm_config_offline: "true",
    npm_config_registry: "http://127.0.0.1:1",
  };
  const run = spawnSync(process.execPath, [fromRoot("scripts/sbom.mjs"), file], {
    encoding: "utf8",
    env,
  });
  expect(run.stderr).toBe("");
  stdout = run.stdout;
  bill = JSON.parse(readFileSync(file, "utf8"));
}, 300_000);
afterAll(() => rmSync(dir, { recursive: true }));

describe("the bill of materials", () => {
  it("is in CycloneDX format, and the script that writes it prints the number of components", () => {
    expect(bill).toMatchObject({
      bomFormat: "CycloneDX",
      metadata: { component: { type: "application" } },
    });
    expect(stdout).toContain(`${bill.components.length} components`);
  });

  it("lists each required package with its locked version and checksum", () => {
    const { packages } = JSON.parse(readFileSync(fromRoot("package-lock.json"), "utf8"));
    const manifests = ["packages/core", "prisma", "apps/worker", "apps/web"].map((folder) =>
      JSON.parse(readFileSync(path.join(fromRoot(folder), "package.json"), "utf8")),
    );
    const direct = manifests.flatMap(({ dependencies = {} }) => Object.keys(dependencies));
    const bought = [...new Set(direct)].filter(
      (name) => packages[`node_modules/${name}`]?.integrity,
    );
    expect(bought.length).toBeGreaterThan(10);
    for (const name of bought) {
      const { version } = packages[`node_modules/${name}`];
      const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
      const entry = bill.components.find((each) => each.purl === purl);
      expect(entry, name).toBeDefined();
      expect(entry.hashes?.length, name).toBeGreaterThan(0);
    }
  });
});
