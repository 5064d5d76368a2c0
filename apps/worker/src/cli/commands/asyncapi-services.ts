import { currentActor } from "../actor.ts";
import { NEEDS_YES } from "../ask-worker.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { flag, text } from "../options.ts";
import { tableText, timeText } from "../table-text.ts";

const DOCUMENTS_MAX = 1_000;

export const asyncapiList = defineCommand({
  summary: "List the stored AsyncAPI documents of machines, projects and imported services.",
  run: async (invocation) => {
    const { listCurrentDocuments } = await import("@sagascope/core/internal");
    const found = await withDatabase(invocation, (sql) =>
      listCurrentDocuments(sql, { limit: DOCUMENTS_MAX }),
    );
    const documents = found.map(({ document: _document, passages, ...row }) => ({
      ...row,
      messages: passages.length,
    }));
    const text = tableText(
      ["KIND", "NAME", "VERSION", "MESSAGES", "REGISTERED"],
      documents.map(({ kind, name, version, messages, registeredAt }) => [
        kind === "import" ? "service" : kind,
        name,
        version,
        String(messages),
        timeText(registeredAt),
      ]),
      "no documents",
    );
    invocation.output.result({ count: documents.length, documents }, text);
  },
});

export const asyncapiImport = defineCommand({
  summary: "Import the AsyncAPI document of an external service, so the console shows it by name.",
  usage: "FILE [--name NAME]",
  arguments: ["FILE"],
  options: { name: text("service name (default: the document's title)") },
  run: async (invocation) => {
    const { InvalidDocumentError } = await import("@sagascope/core/internal");
    const { readForeignDocument, importDocument, listImportedServices } = await import(
      "@sagascope/core/internal"
    );
    const { matchLines } = await import("@sagascope/core/internal/words");
    const { readDocument } = await import("../read-document.ts");
    const { FILE: file } = invocation.args;
    const document = await readDocument(file, invocation, (text, location) =>
      readForeignDocument(text, undefined, location),
    );
    const { name } = invocation.options;
    try {
      const { kept, services } = await withDatabase(invocation, async (sql) => ({
        kept: await importDocument(sql, { document, actor: currentActor(), name }),
        services: await listImportedServices(sql),
      }));
      const { messages = [], unaddressed = [] } =
        services.find((one) => one.name === kept.name) ?? {};
      const total = messages.length + unaddressed.length;
      const matched = messages.filter(({ events }) => events.length > 0).length;
      invocation.output.result({ ...kept, messages: total, matched }, kept.name);
      for (const line of matchLines({ messages, unaddressed })) invocation.output.note(line);
    } catch (error) {
      if (!(error instanceof InvalidDocumentError)) throw error;
      throw new UsageError(`${file}: ${error.message}`, { cause: error });
    }
  },
});

export const asyncapiDelete = defineCommand({
  summary: "Delete the imported document of a service.",
  usage: "NAME --yes",
  arguments: ["NAME"],
  options: { yes: flag("confirm the change") },
  run: async (invocation) => {
    const { deleteImportedDocument } = await import("@sagascope/core/internal");
    const { NAME: name } = invocation.args;
    if (!invocation.options.yes) throw new UsageError(NEEDS_YES);
    const versions = await withDatabase(invocation, (sql) =>
      deleteImportedDocument(sql, name, currentActor()),
    );
    if (versions === 0) throw new NotFoundError(`no service '${name}' was imported`);
    invocation.output.result({ name, versions }, `${name} was deleted`);
  },
});
