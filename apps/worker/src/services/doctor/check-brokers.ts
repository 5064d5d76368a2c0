import type { Project } from "@sagascope/core";
import {
  adviseOnSource,
  type BrokerUse,
  brokerUsesOf,
  type ConnectionCheck,
  connectionChecksOf,
  intakesOfShare,
  projectOfShare,
  undeclaredSourcesOf,
} from "@sagascope/core/internal";
import { plural } from "@sagascope/core/internal/words";
import { checkReceivers } from "./check-receivers.ts";
import { causeOf, codeOf, messageOf, nameOf } from "./error-facts.ts";
import { FIX_SEAL_KEY, type Finding, ok, problem, warning } from "./finding.ts";
import { loadProjectOrFinding } from "./load-project-or-finding.ts";
import { readSourceState, type SourceState } from "./read-source-state.ts";
import { settingFinding } from "./setting-finding.ts";
import { TIMED_OUT, within } from "./within.ts";

export interface BrokerCheckLimits {
  readonly loadMs: number;
  readonly answerMs: number;
}

/** `answerMs` exceeds the clients' own timeout of 5 s, after which Kafka's client first says why it cannot connect. */
export const LIMITS: BrokerCheckLimits = { loadMs: 15_000, answerMs: 8_000 };
/**
 * The permission check gets this many times the normal time limit, because it takes several round trips per
 * destination.
 */
const ADVICE_ROUND_TRIPS = 6;
const USES_SHOWN = 3;

/**
 * Check that each broker of a project's intakes and relays is reachable and accepts the credentials, and that the
 * configured queues exist. The project is loaded as a worker would load it, but not run: nothing is created, consumed
 * or sent on a broker.
 *
 * @param databaseUrl - supplies the open dead letters, the running importers and the registered feeds
 */
export async function checkBrokers(
  file: string,
  limits: BrokerCheckLimits = LIMITS,
  databaseUrl?: string,
): Promise<readonly Finding[]> {
  const project = await loadProjectOrFinding(file, limits.loadMs);
  if (isFinding(project)) return [project];
  const state = databaseUrl ? await readSourceState(databaseUrl, project) : undefined;
  const intakes = intakesOfShare(project, state?.share, async (topic, found, replaces) =>
    replaces ? found : (state?.partitions?.get(topic) ?? found),
  );
  const named = await Promise.all(
    connectionChecksOf({ ...projectOfShare(project, state?.share), intakes }).map(async (check) => {
      const findings = await runCheck(check, limits);
      if (check.checkPermissions !== undefined) return examineIntake(check, findings, limits);
      const [first, ...leftovers] = findings;
      if (first?.state !== "ok") return findings;
      return [...(await examineSource(project.name, check, first, state, limits)), ...leftovers];
    }),
  );
  const undeclared = undeclaredSourcesOf(project, state?.imports ?? []).map(
    ({ name, found, advice }) => warning(`dead-letter source '${name}'`, found, advice),
  );
  const brokers = await Promise.all(brokerUsesOf(project).map((use) => checkBroker(use, limits)));
  const feeds = (state?.feedRefusals ?? []).map(({ message }) =>
    problem("feeds", message, "correct the project's settings"),
  );
  const isReachable = brokers.every(({ state }) => state === "ok");
  const receivers = isReachable ? await examineReceivers(project, databaseUrl, limits) : [];
  return [
    ...brokers,
    ...named.flat(),
    ...receivers,
    ...undeclared,
    ...feeds,
    ...failingInputs(state),
  ];
}

async function examineReceivers(
  project: Project,
  databaseUrl: string | undefined,
  { answerMs }: BrokerCheckLimits,
): Promise<readonly Finding[]> {
  const findings = await within(
    checkReceivers(project, databaseUrl),
    ADVICE_ROUND_TRIPS * answerMs,
  );
  return findings === TIMED_OUT
    ? [warning("receivers", "the broker did not answer in time", "check the broker's log")]
    : findings;
}

/**
 * Warn about the sources and intakes that running workers cannot read. Workers may fail where this command succeeds,
 * because their credentials or network may differ.
 */
function failingInputs(state: SourceState | undefined): readonly Finding[] {
  return (state?.inputs ?? [])
    .filter((input) => input.state !== "missing" && input.workers.failing > 0)
    .map(({ kind, name, workers, lastError, needsSealKey }) =>
      warning(
        `${kind === "source" ? "dead-letter source" : "intake"} '${name}'`,
        `${plural(workers.failing, "running worker")} cannot read it: ${lastError?.message}`,
        needsSealKey
          ? FIX_SEAL_KEY
          : "check the workers' credentials and network; 'sagascope workers list' shows the status",
      ),
    );
}

/** Returns a source's ok finding, noting whether its permissions were checked, followed by its warnings. */
async function examineSource(
  project: string,
  { what, source }: ConnectionCheck,
  exists: Finding,
  state: SourceState | undefined,
  { answerMs }: BrokerCheckLimits,
): Promise<readonly Finding[]> {
  if (source === undefined) return [exists];
  const origins = state?.imports.find(({ name }) => name === source.name)?.origins ?? [];
  const status = state?.inputs.find(({ kind, name }) => kind === "source" && name === source.name);
  const isKnown = state !== undefined && status?.state !== "unknown";
  const importers = isKnown ? (status?.workers.reading ?? 0) : undefined;
  const unchecked = (why: string) => [exists, uncheckedPermissions(what, why)];
  try {
    const advising = adviseOnSource(project, source, { origins, importers });
    const advised = await within(advising, ADVICE_ROUND_TRIPS * answerMs);
    if (advised === TIMED_OUT) return unchecked("no answer in time");
    const permissions = advised.checksPermissions
      ? "were checked"
      : "are not checked for this system";
    return [
      ok(what, `${exists.found}; permissions ${permissions}`),
      ...advised.warnings.map(({ found, advice }) => warning(what, found, advice)),
    ];
  } catch (error) {
    return unchecked(nameOf(error));
  }
}

/** Add a warning for each permission that an intake's account lacks, unless its broker has already failed a check. */
async function examineIntake(
  { what, checkPermissions }: ConnectionCheck,
  findings: readonly Finding[],
  { answerMs }: BrokerCheckLimits,
): Promise<readonly Finding[]> {
  const [first, ...warnings] = findings;
  if (checkPermissions === undefined || (first !== undefined && first.state !== "ok"))
    return findings;
  try {
    const problems = await within(checkPermissions(), ADVICE_ROUND_TRIPS * answerMs);
    if (problems === TIMED_OUT)
      return [...findings, uncheckedPermissions(what, "no answer in time")];
    return [
      ...(first ? [ok(what, `${first.found}; permissions were checked`)] : []),
      ...warnings,
      ...problems.map((found) => warning(what, found, "check the account's permissions")),
    ];
  } catch (error) {
    // Without an earlier finding, the broker has not answered yet, and its own check reports why.
    return findings.length === 0 ? [] : [...findings, uncheckedPermissions(what, nameOf(error))];
  }
}

function uncheckedPermissions(what: string, why: string): Finding {
  return warning(what, `its permissions could not be checked (${why})`, "check them on the broker");
}

async function runCheck(
  { what, mustExist, run }: ConnectionCheck,
  { answerMs }: BrokerCheckLimits,
): Promise<readonly Finding[]> {
  try {
    const result = await (mustExist ? withRetry(run, answerMs) : within(run(), answerMs));
    if (result === TIMED_OUT)
      return mustExist
        ? [problem(what, `no answer within ${answerMs / 1_000} s`, FIX_CONNECTIVITY)]
        : [];
    if (result === undefined) return [];
    return [result, ...(result.leftovers ?? []), ...(result.warnings ?? [])].map(
      ({ found, advice }) =>
        advice === undefined ? ok(what, found) : warning(what, found, advice),
    );
  } catch (error) {
    return mustExist || codeOf(error) === "INVALID_CONFIG" ? [judgeBrokerError(what, error)] : [];
  }
}

function isFinding(found: Project | Finding): found is Finding {
  return "state" in found;
}

/** Check one broker, then close it. Closing is also limited to `answerMs`. */
export async function checkBroker(
  { broker, by }: BrokerUse,
  { answerMs }: BrokerCheckLimits = LIMITS,
): Promise<Finding> {
  const what = `broker ${broker.name} (${usesText(by)})`;
  try {
    if (broker.ping === undefined) return judgeByHealth(what, broker.health());
    const answer = await withRetry(broker.ping.bind(broker), answerMs);
    return answer === TIMED_OUT
      ? problem(what, `does not answer within ${answerMs / 1_000} s`, FIX_CONNECTIVITY)
      : ok(what, "is reachable and accepts the project's credentials");
  } catch (error) {
    return judgeBrokerError(what, error);
  } finally {
    await within(broker.close({ drainMs: 0 }), answerMs).catch(() => undefined);
  }
}

/**
 * Ping, and retry once after a timeout or a connection failure. The first ping also loads the broker's client package,
 * and on a busy CPU that alone can exceed the time limit or a handshake timeout.
 */
async function withRetry<Result>(
  ping: () => Promise<Result>,
  answerMs: number,
): Promise<Result | typeof TIMED_OUT> {
  try {
    const answer = await within(ping(), answerMs);
    if (answer !== TIMED_OUT) return answer;
  } catch (error) {
    if (codeOf(error) !== "BROKER_UNAVAILABLE") throw error;
  }
  return within(ping(), answerMs);
}

const FIX_CONNECTIVITY =
  "check that the broker is running, that no firewall blocks it, and that the project has the correct address";
const FIX_CREDENTIALS =
  "fix the project's user, password or certificate, or its permissions on the broker";

/** Classify an error by its code. Messages from brokers and drivers may contain a password, so they are not shown. */
export function judgeBrokerError(what: string, error: unknown): Finding {
  const setting = settingFinding(what, error);
  if (setting !== undefined) return setting;
  switch (codeOf(error)) {
    case "BROKER_DENIED":
      return problem(what, "denies the project access", FIX_CREDENTIALS);
    case "BROKER_ADDRESS_MISSING":
      return problem(
        what,
        messageOf(error),
        "create it or correct its name; Sagascope never creates it",
      );
    case "INVALID_CONFIG":
      return problem(what, messageOf(error), "correct the project's settings");
    case "MISSING_EXTRA":
      return problem(what, messageOf(error), "install the package beside the project");
    case "BROKER_UNAVAILABLE":
      return problem(what, `cannot be reached${causeOf(error)}`, FIX_CONNECTIVITY);
    default:
      return problem(
        what,
        `rejected the request (${nameOf(error)})`,
        "check the broker's log, and that the project configures the right broker type",
      );
  }
}

function judgeByHealth(what: string, { healthy }: { readonly healthy: boolean }): Finding {
  return healthy
    ? ok(what, "has no server to check")
    : problem(what, "reports that it is unhealthy", "see the worker's log");
}

function usesText(by: readonly string[]): string {
  const rest = by.length - USES_SHOWN;
  return [...by.slice(0, USES_SHOWN), ...(rest > 0 ? [`${rest} more`] : [])].join(", ");
}
