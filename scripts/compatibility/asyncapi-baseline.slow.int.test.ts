import { createRequire } from "node:module";
import { expect, it, onTestFinished } from "vitest";
import { compareDocuments } from "../../packages/core/src/asyncapi/compare-documents.ts";
import { withOtherProjects } from "../../packages/core/src/asyncapi/with-other-projects.ts";
import * as current from "../../packages/core/src/projects/project-documents.ts";
import { tradingProjects } from "../../packages/core/src/testing/fixtures/asyncapi/trading-projects.ts";
import { installRelease } from "./install-release.ts";

function documentsOf(api: typeof current, projects: ReturnType<typeof tradingProjects>) {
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

it("the documents that 0.7.0 wrote differ from today's only where the project has changed", async () => {
  const release = await installRelease("0.7.0");
  onTestFinished(() => release.remove());
  const load = createRequire(`${release.folder}/`);
  const old = { ...load("sagascope/core"), ...load("sagascope/brokers") };
  const baselines = documentsOf(old, tradingProjects({}, old));
  const today = documentsOf(current, tradingProjects());

  expect(baselines.map((one) => one["x-sagascope-format"])).toEqual([2, 2, 2, 2, 2]);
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
});
