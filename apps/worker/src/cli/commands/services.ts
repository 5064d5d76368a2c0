import type { ServiceView } from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { parseInstantOption } from "../arguments.ts";
import { REASON, requireReason } from "../ask-worker.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { UsageError } from "../errors.ts";
import { parsed, text } from "../options.ts";
import { tableText, timeText } from "../table-text.ts";

const ZONED_TIME = /\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:?\d\d)$/i;

const PROJECT = text("required if several projects have a limit with this name");

export const servicesList = defineCommand({
  summary: "List steps, services, named limits and relays, with their status and waiting calls.",
  usage: "[--project NAME]",
  options: { ...CLIENT_OPTIONS, project: text("filter by project") },
  run: async (invocation) => {
    const { project } = invocation.options;
    const all = await withClient(invocation, (client) => client.listServices());
    const services = all.filter((one) => (project ?? one.project) === one.project);
    invocation.output.result({ count: services.length, services }, servicesText(services));
  },
});

export const servicesPause = defineCommand({
  summary:
    "Hold the calls of MACHINE/STEP, a named limit or a relay. Pausing again replaces the reason and the end.",
  usage: "NAME --reason TEXT [--until TIME] [--project NAME]",
  arguments: ["NAME"],
  options: {
    ...CLIENT_OPTIONS,
    reason: REASON,
    until: parsed(
      "when the pause ends, with a time zone, such as 2027-02-01T04:00Z (default: when it is resumed)",
      parseZonedTime,
    ),
    project: PROJECT,
  },
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const { project, until: endsAt } = options;
    const action = { name: args.NAME, project, endsAt, reason: requireReason(options) };
    const service = await withClient(invocation, (client) => client.pauseService(action));
    output.result(service, `'${service.name}' is ${statusText(service)}`);
  },
});

export const servicesResume = defineCommand({
  summary: "End a pause. The waiting calls then start gradually.",
  usage: "NAME [--reason TEXT] [--project NAME]",
  arguments: ["NAME"],
  options: { ...CLIENT_OPTIONS, reason: text("reason for the audit log"), project: PROJECT },
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const action = { name: args.NAME, project: options.project, reason: options.reason };
    const service = await withClient(invocation, (client) => client.resumeService(action));
    const { name, status, waiting } = service;
    const isHeld = status === "paused" || status === "unavailable";
    const still = isHeld ? `, but is still ${statusText(service)}` : "";
    const calls = waiting === 0 ? "" : `; it has ${plural(waiting, "waiting call")}`;
    output.result(service, `'${name}' was resumed${still}${calls}`);
  },
});

/** A time without a zone is refused, because the operator's shell and the provider's notice may use different ones. */
function parseZonedTime(name: string, given: string): Date {
  if (ZONED_TIME.test(given)) return parseInstantOption(name, given);
  throw new UsageError(
    `${name} must be a time with its zone, such as 2027-02-01T04:00Z or 2027-02-01T05:00+01:00, got '${given}'`,
  );
}

function servicesText(services: readonly ServiceView[]): string {
  return tableText(
    ["PROJECT", "NAME", "KIND", "WAITING", "STATUS", "REASON"],
    services.map((service) => {
      const { project, name, kind, waiting, pause } = service;
      return [project, name, kind, String(waiting), statusText(service), pause?.reason ?? ""];
    }),
    "no worker has registered a service",
    ["NAME", "STATUS"],
  );
}

function statusText({ status, pause, outage, heldByLimit }: ServiceView): string {
  if (heldByLimit !== null) return `${status} with its limit '${heldByLimit}'`;
  if (pause !== null)
    return `paused by ${pause.pausedBy} until ${pause.endsAt ? timeText(pause.endsAt) : "it is resumed"}`;
  if (outage === null) return status === "available" ? status : "not paused";
  const next = outage.nextAttemptAt ? `, next attempt at ${timeText(outage.nextAttemptAt)}` : "";
  return `unavailable since ${timeText(outage.since)}${next}`;
}
