import { currentActor } from "../actor.ts";
import { argumentsOf, textOf } from "../arguments.ts";
import { NEEDS_YES } from "../ask-worker.ts";
import type { Command } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { tableText, timeText } from "../table-text.ts";

const DOCUMENTS_MAX = 1_000;

/** `sagascope asyncapi list` */
export const asyncapiList: Command = {
  summary: "List the stored AsyncAPI documents of machines, projects and imported services.",
  usage: "",
  options: {},
  run: async (invocation) => {
    const { listCurrentDocuments } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    argumentsOf(invocation.positionals, []);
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
};

/** `sagascope asyncapi import` */
export const asyncapiImport: Command = {
  summary: "Import the AsyncAPI document of an external service, so the console shows it by name.",
  usage: "FILE [--name NAME]",
  options: { name: { type: "string" } },
  help: { name: "service name (default: the document's title)" },
  run: async (invocation) => {
    const { InvalidDocumentError } = await import("@sagascope/core");
    const { readForeignDocument, importDocument } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    const { readDocument } = await import("../read-document.ts");
    const { FILE: file } = argumentsOf(invocation.positionals, ["FILE"]);
    const document = await readDocument(file, invocation, (text, location) =>
      readForeignDocument(text, undefined, location),
    );
    const name = textOf(invocation.options, "name");
    try {
      const kept = await withDatabase(invocation, (sql) =>
        importDocument(sql, {
          document,
          actor: currentActor(),
          ...(name === undefined ? {} : { name }),
        }),
      );
      invocation.output.result(kept, kept.name);
    } catch (error) {
      if (!(error instanceof InvalidDocumentError)) throw error;
      throw new UsageError(`${file}: ${error.message}`, { cause: error });
    }
  },
};

/** `sagascope asyncapi delete` */
export const asyncapiDelete: Command = {
  aliases: ["asyncapi forget"],
  summary: "Delete the imported document of a service.",
  usage: "NAME --yes",
  options: { yes: { type: "boolean" } },
  help: { yes: "confirm the change" },
  run: async (invocation) => {
    const { forgetImport } = await import("@sagascope/core/internal");
    const { withDatabase } = await import("../open-database.ts");
    const { NAME: name } = argumentsOf(invocation.positionals, ["NAME"]);
    if (invocation.options.yes !== true) throw new UsageError(NEEDS_YES);
    const versions = await withDatabase(invocation, (sql) =>
      forgetImport(sql, name, currentActor()),
    );
    if (versions === 0) throw new NotFoundError(`no service '${name}' was imported`);
    invocation.output.result({ name, versions }, `${name} was deleted`);
  },
};
