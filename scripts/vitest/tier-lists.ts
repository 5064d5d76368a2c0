// Test files that run later or less often than their names say. They were chosen by measurement (`npm run slowest`), so that
// `npm test` ends within five minutes on two cores, and `.ci/run` within thirty. The globs are relative to the repository.

const CORE = "packages/core/src";
const WEB = "apps/web/src";
const WORKER = "apps/worker/src";

/** Files without `.slow` in their name that are in the slow tier, by project. The quick tier keeps a sample of each kind of test. */
export const MOVED_TO_SLOW: Readonly<Record<"unit" | "web" | "int" | "journeys", string[]>> = {
  // These generate documents, search state spaces, start processes or run thousands of transitions.
  unit: [
    `${CORE}/asyncapi/{asyncapi-document,asyncapi-system-document,compare-*,validate-asyncapi,with-*}.test.ts`,
    `${CORE}/acceptance/{dispatcher-order,dispatcher-outcomes,for-each,saga-reports,saga-step-events}.test.ts`,
    `${CORE}/acceptance/{call-*,child-*,client-starts,dispatcher-vectors,family-*,forward-*,inbox,two-hours,waiting-calls,xstate-parity}.test.ts`,
    `${CORE}/acceptance/saga-{call-outcomes,interrupted-calls,outcome-results,request-retry,sleep-when}.test.ts`,
    `${CORE}/{acceptance,charts,instances}/*.property.test.ts`,
    `${CORE}/runtime/{callback-order,dispatcher-progress,timer-order}.test.ts`,
    `${CORE}/{brokers/missing-packages,kernel/ids,outbox/outbox-broker,sagas/saga-stages}.test.ts`,
    `${CORE}/stores/memory/dead-letters/purge-letters.test.ts`,
    `${CORE}/verify/*.test.ts`,
    `${WORKER}/cli/{asyncapi,own-sources,piped-output}.test.ts`,
    `${WORKER}/services/{dev,processes}/*.test.ts`,
    "examples/fulfilment/**/*.test.ts",
    "scripts/{compatibility/exports,docs/recipes,docs/stripe-recipe,package/core-entries,prometheus}.test.mjs",
  ],
  // What stays: the shared components, the repair form, and the pages of dead letters and subjects.
  web: [
    `${WEB}/features/{chart-drawing,choreography,conversation-graph}/**/*.test.{ts,tsx}`,
    `${WEB}/features/{alerts,instance,instances,overview,pipes,replay-jobs,settings-*,shell}/**/*.test.tsx`,
  ],
  // What stays: the engine's store contracts and main paths, migrations, Redis, ingestion and one kill test.
  int: [
    `${CORE}/brokers/*.int.test.ts`,
    `${CORE}/brokers/{nats,rabbitmq,sqs}/*.int.test.ts`,
    `${CORE}/{intake,kernel,operations}/**/*.int.test.ts`,
    `${CORE}/runtime/{call-limits,feeds,intake-replay,interrupted-child-start,order,relay-outage,saga-bytes,statements,timer-order}.int.test.ts`,
    `${CORE}/stores/postgres/{alerts,counts,dead-letters,feeds,outbox,replay-jobs,retention,saga-failures,schedules,transactions}/**/*.int.test.ts`,
    `${WEB}/server/{access,auth,client-api,direct,export,health,live,operations,people,reads,trpc}/**/*.int.test.ts`,
    `${WORKER}/cli/**/*.int.test.ts`,
    `${WORKER}/services/worker/hand-over.int.test.ts`,
    `${WORKER}/services/doctor/check-shares.int.test.ts`,
    "{examples,scripts/compatibility}/**/*.int.test.ts",
  ],
  journeys: ["e2e/specs/{rescue,resume}-many.spec.ts"],
};

/** Slow files that CI leaves to the soak. None may be the only proof of an acceptance id, or the only test of its kind. */
export const LEFT_TO_SOAK: string[] = [
  // CI keeps the fault test, and the tests of killed, stalled and poisoned workers.
  `${WORKER}/services/worker/{citus-tables,cut-sessions,direct-sink,managed-postgres,mixed-faults,several-workers,shared-feed}.slow.*`,
  `${WORKER}/services/worker/killed-{bulk-replay,intake,xstate}.slow.*`,
  // CI keeps each broker's contracts, and the faults of all but Kafka. The GitHub workflow runs all of Kafka's own files.
  `${CORE}/brokers/{kafka/kafka-cluster,kafka/kafka-faults,kafka/kafka-login,kafka/kafka-replay,nats/nats-stall}.slow.*`,
  `${CORE}/runtime/{bullmq-source,copy-then-drain,existing-addresses,send-once,source-settings}.slow.*`,
  `${WORKER}/services/embedded-postgres/table-broker.slow.*`,
  "examples/{fulfilment/shop-on-brokers,outbox-to-kafka/outbox-to-kafka}.slow.*",
  // CI keeps smaller or single cases of these features.
  `${CORE}/acceptance/{for-each,large-sagas}.slow.*`,
  `${CORE}/runtime/{call-backlog,bulk/bulk-destination-replay,bulk/shared-commits}.slow.*`,
  `${CORE}/stores/postgres/{preview/preview,retention/retention-race}.slow.*`,
  `${CORE}/{asyncapi/import-formats,verify/reduction}.slow.*`,
  `${WEB}/server/{database/silent-network,documents/services,ingest/hostile-envelopes,trpc/cli-modes,trpc/exit-codes}.slow.*`,
  `${WEB}/server/reads/{failed-sagas/retrying,instances/one-status}.slow.*`,
  `${WORKER}/cli/{asyncapi,change-a-saga,dead-letter-sources,sent-is-not-fixed}.slow.*`,
  `${WORKER}/services/{embedded-postgres/start-embedded-postgres,up/run-up}.slow.*`,
  "bench/{partitions/partitioned-example,read-plans}.slow.*",
  // CI opens every page in the accessibility sweep, and keeps the journeys that repair something or test security.
  "e2e/specs/{dead-letter-states,instance-story,keys-alone,legible-charts,operations-states}.slow.*",
  "e2e/specs/{asyncapi-documents,instances}.slow.*",
  "e2e/specs/{preview-a-deploy,readable-console,rescue-thousands,unknown-page}.slow.*",
];
