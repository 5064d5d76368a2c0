import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { afterAll, expect, it } from "vitest";
import { writeSite } from "../../apps/worker/src/services/documents/write-site.ts";
import { compareDocuments } from "../../packages/core/src/asyncapi/compare-documents.ts";
import { docsSite } from "../../packages/core/src/asyncapi/site/docs-site.ts";
import { withOtherProjects } from "../../packages/core/src/asyncapi/with-other-projects.ts";
import type { Project } from "../../packages/core/src/projects/define-project.ts";
import * as current from "../../packages/core/src/projects/project-documents.ts";
import { configuredProject } from "../../packages/core/src/testing/fixtures/asyncapi/configured-project.ts";
import { tradingProjects } from "../../packages/core/src/testing/fixtures/asyncapi/trading-projects.ts";
import { type InstalledRelease, installRelease } from "./install-release.ts";

function documentsOf(api: typeof current, projects: Readonly<Record<string, Project>>) {
  const systems = Object.values(projects).map((one) => ({
    name: one.name,
    document: api.systemDocumentOf(one),
  }));
  return Object.values(projects).flatMap((project) =>
    [
      api.systemDocumentOf(project),
      ...project.machines.map((one) => api.machineDocumentOf(project, one)),
    ].map((document) => withOtherProjects(document, project.name, systems)),
  );
}

const installed = new Map<string, InstalledRelease>();
afterAll(() => Promise.all([...installed.values()].map((release) => release.remove())));

async function loadRelease(name: "0.7.0" | "0.8.0") {
  const release = installed.get(name) ?? (await installRelease(name));
  installed.set(name, release);
  const load = createRequire(`${release.folder}/`);
  const old = { ...load("sagascope"), ...load("sagascope/core"), ...load("sagascope/brokers") };
  return { release, old };
}

const RELEASES = [
  ["0.7.0", 2],
  ["0.8.0", 3],
] as const;

it.each(RELEASES)(
  "the documents that %s wrote differ from today's only where the project has changed",
  async (name, format) => {
    const { old } = await loadRelease(name);
    const baselines = documentsOf(old, tradingProjects({}, old));
    const today = documentsOf(current, tradingProjects());

    expect(baselines.map((one) => one["x-sagascope-format"])).toEqual(Array(5).fill(format));
    for (const [at, baseline] of baselines.entries()) {
      const document = today[at] ?? {};
      expect(compareDocuments(baseline, document)).toEqual([]);
      expect(compareDocuments(document, baseline)).toEqual([]);
      const keysOf = ({ components }: typeof baseline) => Object.keys(Object(components).messages);
      expect(keysOf(document)).toEqual(keysOf(baseline));
    }
    const [changed = {}] = documentsOf(current, tradingProjects({ paid: { type: "object" } }));
    expect(compareDocuments(baselines[0] ?? {}, changed)).toContainEqual(
      expect.objectContaining({ class: "breaking", about: "order.paid", path: "data.orderId" }),
    );
  },
);

it.each(RELEASES)(
  "today's further settings, feeds and plain JSON keys are no change since %s",
  async (name) => {
    const { old } = await loadRelease(name);
    const servers = { cache: { host: "redis.example", protocol: "redis" } };
    const variants = [
      (project: Project) => project,
      (project: Project) => ({ ...project, intakes: [], relays: [], documents: { servers } }),
    ];
    for (const vary of variants) {
      const baselines = documentsOf(old, { shop: vary(configuredProject({}, old)) });
      const today = documentsOf(current, { shop: vary(configuredProject()) });
      for (const [at, baseline] of baselines.entries()) {
        expect(compareDocuments(baseline, today[at] ?? {})).toEqual([]);
        expect(compareDocuments(today[at] ?? {}, baseline)).toEqual([]);
      }
    }
    const baseline = old.systemDocumentOf(configuredProject({}, old));
    const changes = [{ vhost: "other" }, { mapping: { subjectFrom: "/basketId" } }];
    for (const change of changes)
      expect(
        compareDocuments(baseline, current.systemDocumentOf(configuredProject(change))),
      ).toMatchObject([{ class: "unclear", about: "topic shop.commands" }]);
  },
);

it("a site that 0.8.0 wrote loses the pages of a deleted machine, unless they were edited", async () => {
  const { release } = await loadRelease("0.8.0");
  const at = (file: string) => `${release.folder}/${file}`;
  writeFileSync(
    at("shop.mjs"),
    `import { defineProject, sagaBuilder } from "sagascope";
    const saga = (name) => sagaBuilder(name).step("check", { invoke: async () => 1 }).machine();
    export default defineProject({ name: "shop", machines: [saga("order"), saga("fraud")] });`,
  );
  expect(await release.run(["docs", "--config", "shop.mjs", "--out", "site"], {})).toMatchObject({
    code: 0,
  });
  const edited = at("site/machine/order.html");
  writeFileSync(edited, readFileSync(edited, "utf8").replace("</h1>", "</h1><p>Ask Ada.</p>"));

  const { kept } = await writeSite("site", release.folder, docsSite([]));
  expect(kept).toEqual(["machine/order.html"]);
  expect([...readdirSync(at("site/machine")), ...readdirSync(at("site/system"))]).toEqual([
    "order.html",
  ]);
});
