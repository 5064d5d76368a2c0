import type { JsonObject } from "@sagascope/core";
import { argumentsOf, oneOf } from "../arguments.ts";
import { defineCommand, type Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";
import { withDatabase } from "../open-database.ts";
import { flag, text } from "../options.ts";

const FORMATS = ["json", "yaml"] as const;
const PROJECTS_MAX = 500;
const NAMED = ["machine", "system", "service"] as const;

const OPTIONS = {
  output: { ...text("write to this file instead of stdout"), short: "o" },
  format: text("json or yaml (default: from the output file's extension, else json)"),
  validate: flag("validate with the official AsyncAPI parser"),
  server: text("with FILE: broker host and port"),
  protocol: text("with FILE: broker protocol (default: kafka)"),
  inbound: text("with FILE: topic of incoming commands (default: the machine id)"),
  outbound: text("with FILE: topic of published events (default: events)"),
  title: text("with FILE: document title"),
  asyncapi: text("with FILE: 3.0.0 or 3.1.0 (default: 3.0.0)"),
  machine: text("a registered machine"),
  system: text("a whole registered project"),
  service: text("the imported document of a service"),
  version: text("a registered version, or 'previous' (default: the current one)"),
};

export const asyncapi = defineCommand({
  summary:
    "Print the AsyncAPI document of a chart file or a registered machine, project or service.",
  usage: "FILE | --machine ID | --system PROJECT | --service NAME [-o FILE] [--validate]",
  arguments: "any",
  options: OPTIONS,
  run: async (invocation) => {
    const { documentText } = await import("@sagascope/core/internal");
    const { requireValid } = await import("../../services/documents/require-valid.ts");
    const { writeOutput } = await import("../../services/documents/write-output.ts");
    const { options, cwd, output } = invocation;
    requireNotEmpty(options);
    const file = options.output;
    const isYaml = /\.ya?ml$/.test(file ?? "");
    const format = oneOf("--format", options.format ?? (isYaml ? "yaml" : "json"), FORMATS);
    const document = await loadDocument(invocation);
    if (options.validate) await requireValid(document, output.note);
    const text = documentText(document, format);
    if (file === undefined) return output.result(document, text.trimEnd());
    await writeOutput(file, cwd, text);
    output.result({ written: file }, file);
  },
});

/** @throws {UsageError} unless exactly one of FILE, `--machine`, `--system` and `--service` is given */
async function loadDocument(invocation: Invocation<typeof OPTIONS>): Promise<JsonObject> {
  const { options, positionals } = invocation;
  const named = NAMED.filter((name) => options[name] !== undefined);
  if (named.length + positionals.length !== 1) {
    throw new UsageError("specify one of: a FILE, --machine, --system or --service");
  }
  const [kind] = named;
  return kind === undefined ? documentFromFile(invocation) : registeredDocument(invocation, kind);
}

async function registeredDocument(
  invocation: Invocation<typeof OPTIONS>,
  named: (typeof NAMED)[number],
): Promise<JsonObject> {
  const { findStoredDocument } = await import("../../services/documents/find-stored-document.ts");
  const { options } = invocation;
  const kind = named === "service" ? "import" : named;
  const { listCurrentDocuments, withOtherProjects } = await import("@sagascope/core/internal");
  return withDatabase(invocation, async (sql) => {
    const { version } = options;
    const { document, project } = await findStoredDocument(
      sql,
      kind,
      options[named] ?? "",
      version,
    );
    if (kind === "import" || version !== undefined) return document;
    const systems = await listCurrentDocuments(sql, { kind: "system", limit: PROJECTS_MAX });
    return withOtherProjects(document, project, systems);
  });
}

async function documentFromFile({
  options,
  positionals,
  cwd,
}: Invocation<typeof OPTIONS>): Promise<JsonObject> {
  const { ASYNCAPI_VERSIONS } = await import("@sagascope/core/internal");
  const { asyncapiDocument } = await import("@sagascope/core");
  const { loadMachine } = await import("../../services/documents/load-machine.ts");
  const { FILE: file } = argumentsOf(positionals, ["FILE"]);
  const chart = await loadMachine(file, cwd);
  const { asyncapi: version, server: host, protocol = "kafka" } = options;
  return asyncapiDocument(chart, {
    server: host === undefined ? undefined : { host, protocol },
    inboundTopic: options.inbound,
    outboundTopic: options.outbound,
    title: options.title,
    version: version === undefined ? undefined : oneOf("--asyncapi", version, ASYNCAPI_VERSIONS),
  });
}

/** Reject empty option values, which usually come from an unset shell variable. */
function requireNotEmpty(options: Invocation<typeof OPTIONS>["options"]): void {
  for (const [name, value] of Object.entries(options)) {
    if (typeof value === "string" && value.trim() === "") {
      throw new UsageError(`--${name} must not be empty`);
    }
  }
}
