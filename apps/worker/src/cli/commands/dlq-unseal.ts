import type { UnsealedField } from "@sagascope/core/internal";
import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { confirmedReason, REASON } from "../ask-worker.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { commaList, flag } from "../options.ts";

export const dlqUnseal = defineCommand({
  summary:
    "Show the original values of a dead letter's masked fields. The audit log records who, why and which fields.",
  usage: "ID --yes --reason TEXT [--fields /data/card,/data/iban]",
  arguments: ["ID"],
  options: {
    ...CLIENT_OPTIONS,
    fields: commaList(
      "JSON Pointers into the envelope; those into its edit begin with /edited (default: all masked fields)",
    ),
    yes: flag("confirm showing the original values"),
    reason: REASON,
  },
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const { ID: id } = args;
    const request = { id, reason: confirmedReason(options), paths: options.fields };
    const fields = await withClient(invocation, (client) => client.unseal(request));
    output.result({ id, fields }, fieldsText(fields));
  },
});

function fieldsText(fields: readonly UnsealedField[]): string {
  if (fields.length === 0) return "no fields were masked";
  return fields
    .map(({ path, value }) => `${path}  ${value === undefined ? "-" : stringifyTagged(value)}`)
    .join("\n");
}
