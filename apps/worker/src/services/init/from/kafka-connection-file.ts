import path from "node:path";
import type { KafkaSettings } from "@sagascope/core";
import { UsageError } from "../../../cli/errors.ts";
import { importProjectFile } from "../../worker/load-project.ts";

/** The librdkafka properties that a module exports, and how the configuration imports it. They are never copied. */
export interface ConnectionFile {
  readonly settings: KafkaSettings;
  readonly specifier: string;
}

const EXAMPLE = `export default { "ssl.ca.location": "ca.pem" };`;

/** @throws {UsageError} if the file cannot be imported, or exports no properties */
export async function loadConnectionFile(name: string, cwd: string): Promise<ConnectionFile> {
  const refuse = (problem: string, cause?: unknown) =>
    new UsageError(`--connection: '${name}' ${problem}`, { cause });
  if (!/\.m?[jt]s$/.test(name))
    throw refuse(`must be a module, such as kafka.mjs with: ${EXAMPLE}`);
  const file = path.resolve(cwd, name);
  const settings = await importProjectFile(file).catch((error: Error) => {
    throw refuse(`cannot be imported: ${error.message}`, error);
  });
  if (typeof settings !== "object" || settings === null || Array.isArray(settings))
    throw refuse(`must export librdkafka properties, as in: ${EXAMPLE}`);
  const relative = path.relative(cwd, file).replaceAll(path.sep, "/").replace(/ts$/, "js");
  return {
    settings: settings as KafkaSettings,
    specifier: relative.startsWith("../") ? relative : `./${relative}`,
  };
}
