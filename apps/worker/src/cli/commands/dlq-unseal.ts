import type { UnsealedField } from "@sagascope/core/internal";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { argumentsOf, textOf } from "../arguments.ts";
import { NEEDS_YES } from "../ask-worker.ts";
import { CLIENT_HELP, CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import type { Command } from "../command.ts";
import { UsageError } from "../errors.ts";

/** `sagascope dlq unseal` */
export const dlqUnseal: Command = {
  summary:
    "Show the original values of a dead letter's masked fields. The audit log records who, why and which fields.",
  usage: "ID --yes --reason TEXT [--fields /data/card,/data/iban]",
  options: {
    ...CLIENT_OPTIONS,
    fields: { type: "string" },
    yes: { type: "boolean" },
    reason: { type: "string" },
  },
  help: {
    ...CLIENT_HELP,
    fields: "JSON Pointers into the envelope (default: all masked fields)",
    yes: "confirm showing the original values",
    reason: "reason for the audit log",
  },
  run: async (invocation) => {
    const { options, positionals, output } = invocation;
    const { ID: id } = argumentsOf(positionals, ["ID"]);
    const reason = textOf(options, "reason");
    if (options.yes !== true) throw new UsageError(NEEDS_YES);
    if ((reason ?? "").trim() === "")
      throw new UsageError("--reason is required for the audit log");
    const paths = textOf(options, "fields")?.split(",");
    const request = { id, reason, ...(paths === undefined ? {} : { paths }) };
    const fields = await withClient(invocation, (client) => client.unseal(request));
    output.result({ id, fields }, fieldsText(fields));
  },
};

function fieldsText(fields: readonly UnsealedField[]): string {
  if (fields.length === 0) return "no fields were masked";
  return fields
    .map(({ path, value }) => `${path}  ${value === undefined ? "-" : stringifyTagged(value)}`)
    .join("\n");
}
