import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import {
  EnvelopeCorruptError,
  EnvelopeTooLargeError,
} from "../../packages/core/src/envelope/errors.ts";
import {
  InvalidConfigError,
  MissingExtraError,
  SagascopeError,
  StoreUnavailableError,
} from "../../packages/core/src/kernel/errors.ts";
import { ReplayRefusedError } from "../../packages/core/src/operations/errors.ts";
import { InvalidProjectError } from "../../packages/core/src/projects/errors.ts";

/** The public names of xstate-statemachine, by row of the acceptance table. */
const PUBLIC_NAMES: Readonly<Record<string, string>> = {
  "PUB-01":
    "Envelope EnvelopeCorruptError EnvelopeTooLargeError default_event_name new_id SPECVERSION ATTEMPT_EXTENSION MAX_DATA_DEPTH",
  "PUB-02":
    "BrokerAdapter SyncBrokerAdapter Delivery FakeBrokerAdapter SyncFakeBrokerAdapter BrokerPublishError",
  "PUB-03": "InboundDispatcher DispatchResult DEFAULT_MAX_ATTEMPTS DEFAULT_MAX_IN_FLIGHT",
  "PUB-04":
    "OutboxPlugin OutboxStore OutboxRecord OutboxRelay MemoryOutboxStore SQLiteOutboxStore SQLAlchemyOutboxStore DEFAULT_CLAIM_LEASE_S PUBLISH_TAG publish_specs",
  "PUB-05":
    "DeadLetter DeadLetterPlugin DeadLetterStore MemoryDeadLetterStore SQLiteDeadLetterStore BrokerDeadLetterSink dlq_topic redact_record",
  "PUB-06": "replay_dead_letter ReplayResult ReplayRefusedError",
  "PUB-07":
    "asyncapi_document validate_asyncapi load_asyncapi_schema consumed_events ASYNCAPI_VERSION",
  "PUB-08":
    "SagaBuilder SagaStep ChoreographyRouter Route RetryPolicy DeadLetterPlugin MemoryStore MemoryInbox SQLiteInbox SQLiteStore OptimisticLock PessimisticLock persisted",
  "ERR-01":
    "EnvelopeCorruptError EnvelopeTooLargeError BrokerPublishError ProcessingFailedError ReplayRefusedError MissingExtraError IdempotencyMismatchError IdempotencyInFlightError InboxUnavailableError StoreError ConflictError LockTimeoutError InterpreterStoppedError SnapshotDriftError SnapshotVersionError InvalidConfigError",
  "PUB-09":
    "to_cloudevent from_cloudevent to_binary to_structured from_http replay assert_replay_consistent",
};

const NOT_NEEDED = "not needed: ";
const ROOT = new URL("../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, ROOT), "utf8");

interface NameRow {
  readonly there: string;
  readonly here: string;
}

/** The rows of the docs page that maps xstate-statemachine's names to ours. `scripts/docs/exports.test.mjs` checks that ours exist. */
const rows: readonly NameRow[] = read("docs/reference/xstate-statemachine-api.md")
  .split("\n")
  .filter((line) => line.startsWith("| `"))
  .map((line) => line.split("|").map((cell) => cell.trim()))
  .map(([, there = "", here = ""]) => ({
    there: there.replaceAll("`", ""),
    here,
  }));

const namesIn = (here: string) =>
  [...here.matchAll(/`([A-Za-z_]+)`/g)].map(([, name = ""]) => name);

describe("the migration table for xstate-statemachine's API", () => {
  it.each(Object.entries(PUBLIC_NAMES))(
    "gives each public name a Sagascope equivalent or marks it as not needed [%s]",
    (_id, names) => {
      for (const name of names.split(" ")) {
        const row = rows.find(({ there }) => there === name);
        expect(row, name).toBeDefined();
        const isDocumented =
          row?.here.startsWith(NOT_NEEDED) === true || namesIn(row?.here ?? "").length > 0;
        expect(isDocumented, name).toBe(true);
      }
    },
  );

  it("maps errors to Sagascope error classes that have a stable code and a fault category [ERR-01]", () => {
    const errors = [
      new EnvelopeCorruptError("id", "is missing"),
      new EnvelopeTooLargeError(2, 1),
      new StoreUnavailableError("load"),
      new ReplayRefusedError("replay: a reason is required"),
      new MissingExtraError("cloudevents"),
      new InvalidConfigError("leaseMs", "must be more than 0"),
      new InvalidProjectError("name", "is missing"),
    ];
    expect(errors.every((error) => error instanceof SagascopeError)).toBe(true);
    expect(errors.map(({ name, code, fault }) => [name, code, fault])).toEqual([
      ["EnvelopeCorruptError", "ENVELOPE_CORRUPT", "message"],
      ["EnvelopeTooLargeError", "ENVELOPE_TOO_LARGE", "message"],
      ["StoreUnavailableError", "STORE_UNAVAILABLE", "infrastructure"],
      ["ReplayRefusedError", "REPLAY_REFUSED", "caller"],
      ["MissingExtraError", "MISSING_EXTRA", "caller"],
      ["InvalidConfigError", "INVALID_CONFIG", "caller"],
      ["InvalidProjectError", "INVALID_PROJECT", "caller"],
    ]);
    expect(errors[1]).toBeInstanceOf(EnvelopeCorruptError);
  });
});
