import type { AsyncapiOptions, JsonObject } from "@sagascope/core";
import { argumentsOf, oneOf, textOf } from "../arguments.ts";
import type { Command, Invocation } from "../command.ts";
import { UsageError } from "../errors.ts";

const FORMATS = ["json", "yaml"] as const;
const NAMED = ["machine", "system", "service"] as const;

/** `sagascope asyncapi` */
export const asyncapi: Command = {
  summary:
    "Print the AsyncAPI document of a chart file or a registered machine, project or service.",
  usage: "FILE | --machine ID | --system PROJECT | --service NAME [-o FILE] [--validate]",
  options: {
    output: { type: "string", short: "o" },
    format: { type: "string" },
    validate: { type: "boolean" },
    server: { type: "string" },
    protocol: { type: "string" },
    inbound: { type: "string" },
    outbound: { type: "string" },
    title: { type: "string" },
    asyncapi: { type: "string" },
    machine: { type: "string" },
    system: { type: "string" },
    service: { type: "string" },
    version: { type: "string" },
  },
  help: {
    output: "write to this file instead of stdout",
    format: "json or yaml (default: from the output file's extension, else json)",
    validate: "validate with the official AsyncAPI parser",
    server: "with FILE: broker host and port",
    protocol: "with FILE: broker protocol (default: kafka)",
    inbound: "with FILE: topic of incoming commands (default: the machine id)",
    outbound: "with FILE: topic of published events (default: events)",
    title: "with FILE: document title",
    asyncapi: "with FILE: 3.0.0 or 3.1.0 (default: 3.0.0)",
    machine: "a registered machine",
    system: "a whole registered project",
    service: "the imported document of a service",
    version: "a registered version, or 'previous' (default: the current one)",
  },
  run: async (invocation) => {
    const { documentText } = await import("@sagascope/core/internal");
    const { requireValid } = await import("../../services/documents/require-valid.ts");
    const { writeOutput } = await import("../../services/documents/write-output.ts");
    const { options, cwd, output } = invocation;
    requireNotEmpty(options);
    const file = textOf(options, "output");
    const isYaml = /\.ya?ml$/.test(file ?? "");
    const format = oneOf(
      "--format",
      textOf(options, "format") ?? (isYaml ? "yaml" : "json"),
      FORMATS,
    );
    const document = await documentOf(invocation);
    if (options.validate === true) await requireValid(document, output.note);
    const text = documentText(document, format);
    if (file === undefined) return output.result(document, text.trimEnd());
    await writeOutput(file, cwd, text);
    output.result({ written: file }, file);
  },
};

/** @throws {UsageError} unless exactly one thing is named */
async function documentOf(invocation: Invocation): Promise<JsonObject> {
  const { options, positionals } = invocation;
  const named = NAMED.filter((name) => textOf(options, name) !== undefined);
  if (named.length + positionals.length !== 1) {
    throw new UsageError("specify one of: a FILE, --machine, --system or --service");
  }
  const [kind] = named;
  return kind === undefined ? ofFile(invocation) : ofRegistered(invocation, kind);
}

async function ofRegistered(
  invocation: Invocation,
  named: (typeof NAMED)[number],
): Promise<JsonObject> {
  const { withDatabase } = await import("../open-database.ts");
  const { findKept } = await import("../../services/documents/find-kept.ts");
  const { options } = invocation;
  const kind = named === "service" ? "import" : named;
  const found = await withDatabase(invocation, (sql) =>
    findKept(sql, kind, textOf(options, named) ?? "", textOf(options, "version")),
  );
  return found.document;
}

async function ofFile({ options, positionals, cwd }: Invocation): Promise<JsonObject> {
  const { ASYNCAPI_VERSIONS, asyncapiDocument } = await import("@sagascope/core");
  const { loadMachine } = await import("../../services/documents/load-machine.ts");
  const { FILE: file } = argumentsOf(positionals, ["FILE"]);
  const chart = await loadMachine(file, cwd);
  const version = textOf(options, "asyncapi");
  const host = textOf(options, "server");
  const protocol = textOf(options, "protocol") ?? "kafka";
  const documentOptions: AsyncapiOptions = {
    ...(host === undefined ? {} : { server: { host, protocol } }),
    ...option("inboundTopic", textOf(options, "inbound")),
    ...option("outboundTopic", textOf(options, "outbound")),
    ...option("title", textOf(options, "title")),
    ...(version === undefined ? {} : { version: oneOf("--asyncapi", version, ASYNCAPI_VERSIONS) }),
  };
  return asyncapiDocument(chart, documentOptions);
}

function option<Name extends string>(name: Name, value: string | undefined) {
  return value === undefined ? {} : ({ [name]: value } as Record<Name, string>);
}

/** An option that is there and empty is a variable of a script that was never set. */
function requireNotEmpty(options: Invocation["options"]): void {
  for (const [name, value] of Object.entries(options)) {
    if (typeof value === "string" && value.trim() === "") {
      throw new UsageError(`--${name} must not be empty`);
    }
  }
}
