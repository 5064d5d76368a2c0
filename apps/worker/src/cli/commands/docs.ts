import type { SiteDocument } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { defineCommand, type Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { flag, text } from "../options.ts";

const DOCUMENTS_MAX = 5_000;

export const docs = defineCommand({
  summary: "Generate a static site of all AsyncAPI pages except hidden ones.",
  usage: "--out DIR [--config FILE] [--title TEXT] [--with-traffic]",
  options: {
    out: text("output folder; created if missing, and cleared of outdated generated pages"),
    config: text("a sagascope.config.ts to read instead of the database"),
    title: text("site title (default: AsyncAPI)"),
    "with-traffic": flag(
      "include inferred schemas and generated examples, without recorded values",
    ),
  },
  run: async (invocation) => {
    const { docsSite } = await import("@sagascope/core/internal");
    const { writeSite } = await import("../../services/documents/write-site.ts");
    const { options, cwd, output } = invocation;
    const { out, config } = options;
    if (out === undefined || out.trim() === "") throw new UsageError("--out is missing");

    if (config !== undefined && options["with-traffic"]) {
      throw new UsageError("--with-traffic needs the database: omit --config");
    }
    const documents =
      config === undefined
        ? await ofDatabase(invocation, options["with-traffic"])
        : await ofConfig(config, cwd);
    const site = docsSite(documents, options.title);
    const { removed, kept } = await writeSite(out, cwd, site);
    for (const file of kept)
      output.note(
        `${file} is outdated, but was kept because it may have been edited or is linked: delete it yourself`,
      );
    const removal =
      removed.length === 0 ? "" : `; removed ${plural(removed.length, "outdated file")}`;
    const text = `${plural(documents.length, "document")}, ${site.size} files in ${out}${removal}`;
    output.result({ out, documents: documents.length, files: site.size, removed, kept }, text);
  },
});

async function ofDatabase(
  invocation: Invocation,
  hasTraffic: boolean,
): Promise<readonly SiteDocument[]> {
  const {
    completeDocuments,
    withObserved,
    withTraffic,
    listCurrentDocuments,
    readDisplayRedaction,
    sampleEnvelopes,
  } = await import("@sagascope/core/internal");
  const { withExamples } = await import("@sagascope/core/internal/examples");
  return withDatabase(invocation, async (sql) => {
    const all = await listCurrentDocuments(sql, { limit: DOCUMENTS_MAX });
    const found = completeDocuments(all).filter(({ isHidden }) => !isHidden);
    if (!hasTraffic) return found;
    const { shared } = await readDisplayRedaction(sql);
    const described: SiteDocument[] = [];
    for (const stored of found) {
      const { kind, name, document, passages } = await withObserved(sql, stored);
      const samples = kind === "import" ? [] : await sampleEnvelopes(sql, passages);
      const typed = withTraffic(document, samples, (value) => shared.redact(value).value);
      described.push({ kind, name, document: withExamples(typed, { kind, name }, samples) });
    }
    return described;
  });
}

async function ofConfig(file: string, cwd: string): Promise<readonly SiteDocument[]> {
  const { default: path } = await import("node:path");
  const { completeDocuments, machineDocumentOf, systemDocumentOf } = await import(
    "@sagascope/core/internal"
  );
  const { loadProject } = await import("../../services/worker/load-project.ts");
  const project = await loadProject(path.resolve(cwd, file));
  const shown = project.machines.filter(({ document }) => document?.isHidden !== true);
  const machines = shown.map((machine) => ({
    kind: "machine" as const,
    name: (machine.chart as { readonly id: string }).id,
    document: machineDocumentOf(project, machine),
  }));
  const system = {
    kind: "system" as const,
    name: project.name,
    document: systemDocumentOf(project),
  };
  return completeDocuments([...machines, system].map((one) => ({ ...one, project: project.name })));
}
