import type { AlertMessage } from "./alert-channel.ts";
import type { AlertReading, AlertRule, Announced, OpenAlert } from "./alert-rule.ts";
import { summaryOf } from "./alert-summary.ts";
import type { IncidentFacts } from "./incident-facts.ts";

/**
 * How long a value must stay below the threshold before its alert recovers, so that a flapping signal notifies only
 * once.
 */
export const RECOVER_AFTER_MS = 60_000;

/** What is stored of an open alert. */
export interface AlertContent {
  readonly value: number;
  readonly summary: string;
  readonly incident?: IncidentFacts;
  readonly announced?: Announced;
}

/** A change to the set of open alerts. */
export type AlertChange =
  | (AlertContent & { readonly kind: "raise"; readonly rule: AlertRule; readonly subject: string })
  | (AlertContent & {
      readonly kind: "update";
      readonly id: string;
      /** The rule whose channels are notified again. */
      readonly notifies?: AlertRule;
      /** Set if that must wake someone, although the alert is open. */
      readonly isPage?: boolean;
    })
  /** Notify these of the rule's channels of an alert that is already open. */
  | {
      readonly kind: "announce";
      readonly id: string;
      readonly rule: AlertRule;
      readonly channels: readonly string[];
    }
  /** The value has just dropped below the threshold. */
  | { readonly kind: "silence"; readonly id: string }
  | ({
      readonly kind: "recover";
      readonly id: string;
      readonly rule: AlertRule | undefined;
    } & Pick<AlertMessage, "reason">);

/**
 * Compare rules with the current readings and the open alerts, and return the changes to apply. There is at most one
 * open alert per rule and subject, however often the rule is evaluated. The alerts of a deleted or disabled rule
 * recover immediately.
 */
export function planAlerts(
  rules: readonly AlertRule[],
  readings: readonly AlertReading[],
  open: readonly OpenAlert[],
): readonly AlertChange[] {
  const watched = rules.filter(({ enabled }) => enabled);
  const broken = watched.flatMap((rule) =>
    breachesOf(rule, readings).map((reading) => ({ rule, reading })),
  );
  const raised = broken
    .filter(
      ({ rule, reading }) =>
        !open.some((alert) => alert.ruleId === rule.id && alert.subject === reading.subject),
    )
    .map(
      ({ rule, reading }): AlertChange => ({
        kind: "raise",
        rule,
        subject: reading.subject,
        ...contentOf(reading),
      }),
    );
  const changed = open.flatMap((alert): readonly AlertChange[] => {
    const rule = watched.find(({ id }) => id === alert.ruleId);
    const still = broken.find(
      (each) => each.rule.id === alert.ruleId && each.reading.subject === alert.subject,
    );
    if (rule === undefined) {
      const reason = rules.some(({ id }) => id === alert.ruleId) ? "rule-disabled" : "rule-deleted";
      return [{ kind: "recover", id: alert.id, rule, reason }];
    }
    if (still === undefined) return planRecovery(alert, rule);
    return [...updateOf(alert, rule, still.reading), ...planLateChannels(alert, rule)];
  });
  return [...raised, ...changed];
}

/** The next change of an alert whose condition is clear. */
export function planRecovery(
  alert: OpenAlert,
  rule: AlertRule,
  afterMs: number = RECOVER_AFTER_MS,
): readonly AlertChange[] {
  if (alert.silentMs === undefined) return [{ kind: "silence", id: alert.id }];
  if (alert.hasOpenLetters) return planLateChannels(alert, rule);
  return alert.silentMs >= afterMs ? [{ kind: "recover", id: alert.id, rule }] : [];
}

export function planLateChannels(
  { id, lateChannels = [] }: OpenAlert,
  rule: AlertRule,
): readonly AlertChange[] {
  const channels = lateChannels.filter((channel) => rule.channels.includes(channel));
  return channels.length === 0 ? [] : [{ kind: "announce", id, rule, channels }];
}

function contentOf(reading: AlertReading): AlertContent {
  const { value, harms } = reading;
  return { value, summary: summaryOf(reading), ...(harms && { announced: { harms } }) };
}

/** The highest reading of each subject that breaches the rule. */
function breachesOf(rule: AlertRule, readings: readonly AlertReading[]): readonly AlertReading[] {
  const highest = new Map<string, AlertReading>();
  for (const reading of readings.filter((each) => isBreached(rule, each))) {
    const other = highest.get(reading.subject);
    if (other === undefined || other.value < reading.value) highest.set(reading.subject, reading);
  }
  return [...highest.values()];
}

function isBreached(rule: AlertRule, reading: AlertReading): boolean {
  return isWatchedBy(rule, reading) && reading.value >= rule.threshold;
}

export function isWatchedBy(rule: AlertRule, reading: AlertReading): boolean {
  return (
    reading.signal === rule.signal &&
    (rule.machineId === undefined ||
      [reading.subject, ...(reading.owners ?? [])].includes(rule.machineId))
  );
}

function updateOf(
  alert: OpenAlert,
  rule: AlertRule,
  reading: AlertReading,
): readonly AlertChange[] {
  const { value, harms = [] } = reading;
  const isWorse = harms.some((harm) => !alert.announced?.harms.includes(harm));
  if (alert.silentMs === undefined && alert.value === value && !isWorse) return [];
  const update = { kind: "update", id: alert.id, ...contentOf(reading) } as const;
  if (isWorse)
    return [{ ...update, summary: `${update.summary} (${reading.impact})`, notifies: rule }];
  // Otherwise one dead letter that is left open would mute all later ones of its consumer.
  const isNewBreach = alert.hasOpenLetters && (alert.silentMs ?? 0) >= RECOVER_AFTER_MS;
  return [isNewBreach ? { ...update, notifies: rule } : update];
}
