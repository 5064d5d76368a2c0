import type { Broker, Endpoint } from "../brokers/broker.ts";
import { addressName } from "../brokers/broker-address.ts";
import type { DeadLetterQueue } from "../brokers/dead-letter-queue.ts";
import { isAddressMissing } from "../brokers/errors.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { plural } from "../kernel/plural.ts";
import { isError } from "../kernel/realm.ts";
import type { SetupWarning } from "../kernel/setup-warning.ts";
import {
  type DeadLetterSourceDefinition,
  openDeadLetterQueue,
  problemOfLoop,
} from "./dead-letter-source.ts";
import { decideGroupStart } from "./group-start.ts";
import { type IntakeDefinition, inputOf, intakeTopic, isBrokerPublish } from "./intake.ts";
import { isOnlyObserved } from "./observers.ts";
import type { ProjectDefinition } from "./project.ts";

/**
 * A check of an external resource that the project refers to. Running it creates nothing, and reads or sends no
 * messages.
 */
export interface ConnectionCheck {
  /** A description for display: `intake from queue 'orders'`. */
  readonly what: string;
  /** If false, the check is advisory, and a failure does not prevent a worker from starting. */
  readonly mustExist: boolean;
  /** The dead-letter source being checked, if any. */
  readonly source?: DeadLetterSourceDefinition;
  /** The intake from an existing address that is being checked, if any. */
  readonly intake?: IntakeDefinition;
  /**
   * @returns undefined if there is nothing to report
   * @throws {BrokerAddressMissingError} or another broker error
   */
  run(): Promise<CheckResult | undefined>;
  /** For an intake whose broker supports it: one message for each permission that is missing or cannot be checked. */
  readonly checkPermissions?: () => Promise<readonly string[]>;
}

interface CheckResult {
  readonly found: string;
  readonly advice?: string;
  /** Resources that an earlier configuration of the source left at the broker. */
  readonly leftovers?: readonly { readonly found: string; readonly advice: string }[];
  readonly warnings?: readonly SetupWarning[];
}

type Checked = Pick<ProjectDefinition, "name" | "intakes" | "relays" | "deadLetterSources"> &
  Parameters<typeof isOnlyObserved>[0];

/** The checks of a project's dead-letter sources, intakes and relays, for a worker's start and for `doctor`. */
export function connectionChecksOf(project: Checked): readonly ConnectionCheck[] {
  return [...sourceChecks(project), ...intakeChecks(project), ...relayChecks(project)];
}

const FATAL: readonly unknown[] = ["BROKER_ADDRESS_MISSING", "INVALID_CONFIG", "MISSING_EXTRA"];

/** Whether a worker refuses to start after this error of a `mustExist` check. */
export function preventsStart(error: unknown): error is Error {
  return isError(error) && "code" in error && FATAL.includes(error.code);
}

function sourceChecks({ name, deadLetterSources = [] }: Checked): ConnectionCheck[] {
  return deadLetterSources.map((source) => ({
    what: `dead-letter source '${source.name}'`,
    mustExist: true,
    source,
    async run() {
      const queue = openDeadLetterQueue(name, source);
      try {
        const found = await describeQueue(source, queue);
        return {
          found,
          leftovers: await queue.findLeftovers?.(),
          warnings: await queue.findWarnings?.(),
        };
      } catch (error) {
        if (!isAddressMissing(error)) throw error;
        if (queue.name.includes("*"))
          error.message += "; patterns are not supported, so list the names in 'queues'";
        if (!source.optional) throw error;
        return {
          found: error.message,
          advice: "the source is optional, and starts once it exists",
        };
      } finally {
        await queue.close();
      }
    },
  }));
}

async function describeQueue(
  source: DeadLetterSourceDefinition,
  queue: DeadLetterQueue,
): Promise<string> {
  for (const setting of ["replayTo", "replayFallback"] as const) {
    const loop = problemOfLoop(source, queue, source[setting]);
    if (loop !== undefined) throw new InvalidConfigError(setting, loop);
  }
  const { messages, originals } = await queue.inspect();
  const depth = originals ?? messages;
  const count = depth === undefined ? "" : ` with ${plural(depth, "message")}`;
  const copies =
    originals === undefined
      ? ""
      : `, and its copy queue has ${plural(messages ?? 0, "message")} to import`;
  const paused = source.paused ? " (paused)" : "";
  return `${queue.kind} '${queue.name}' exists${count}${copies}; importing ${queue.importEffect}${paused}`;
}

function intakeChecks(project: Checked): ConnectionCheck[] {
  const { name, intakes = [] } = project;
  return intakes.map((intake) => {
    const { broker, from } = intake;
    if (typeof from === "string")
      return {
        ...namesakeCheck(`intake '${from}'`, broker, from),
        checkPermissions: broker.checkPermissions?.bind(broker, from),
      };
    const facts = { isOnlyObserved: isOnlyObserved(project, intakeTopic(intake)) };
    const input = inputOf(
      name,
      { ...intake, from },
      { isOnlyObserved: async () => facts.isOnlyObserved },
    );
    return {
      what: `intake from ${addressName(from)}`,
      mustExist: true,
      intake,
      async run() {
        const result = await checkEndpoint(input, `exists; the intake ${input.effect}`);
        // A missing permission is left to `checkPermissions`, which names it.
        if (input.group)
          await decideGroupStart(input.group, facts).catch((error: unknown) => {
            if (error instanceof InvalidConfigError) throw error;
          });
        return result;
      },
      checkPermissions: input.checkPermissions?.bind(input),
    };
  });
}

function relayChecks({ relays = [] }: Checked): ConnectionCheck[] {
  return relays.flatMap(({ name, topic, publish }): ConnectionCheck[] => {
    if (!isBrokerPublish(publish)) return [];
    const { broker, to = topic, existing } = publish;
    if (existing === undefined) return [namesakeCheck(`relay '${name}'`, broker, to)];
    const what = `relay '${name}' to ${addressName(existing.address)}`;
    const run = () => checkEndpoint(existing.output, "exists");
    return [{ what, mustExist: true, run }];
  });
}

async function checkEndpoint(endpoint: Endpoint, found: string): Promise<CheckResult> {
  await endpoint.check();
  const warnings = (await endpoint.findWarnings?.()) ?? [];
  return warnings.length === 0 ? { found } : { found, warnings };
}

/**
 * An advisory check that warns if the broker has an existing queue with the topic's exact name. A plain topic name
 * always selects Sagascope's own queues, not that existing queue.
 */
function namesakeCheck(what: string, broker: Broker, topic: string): ConnectionCheck {
  return {
    what,
    mustExist: false,
    async run() {
      await broker.checkTopic?.(topic);
      const warnings = (await broker.findWarnings?.(topic)) ?? [];
      if (warnings.length > 0) return { found: `uses broker ${broker.name}`, warnings };
      const namesake = await broker.findNamesake?.(topic);
      if (namesake === undefined) return undefined;
      const own = broker.layoutOf?.(topic).addresses[0];
      const written = Object.entries(namesake).map(([key, name]) => `${key}: "${name}"`);
      return {
        found: `uses its own '${own}', not the existing ${addressName(namesake)}`,
        advice: `to use the existing one, write { ${written.join(", ")} } instead of "${topic}"`,
      };
    },
  };
}
