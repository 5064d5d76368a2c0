// `@sagascope/core/internal/testing`: the fixtures that the tests of other workspaces share. Not published.

export { brokerFaultsContract } from "./contracts/brokers/broker-faults.contract.ts";
export { startDoomedConsumer } from "./fixtures/brokers/doomed-consumer.ts";
export { isKafkaMissing, loadTestKafka } from "./fixtures/brokers/kafka-installation.ts";
export type { TestBrokerServer } from "./fixtures/brokers/test-brokers.ts";
export { testBrokers } from "./fixtures/brokers/test-brokers.ts";
export { readGolden } from "./fixtures/golden.ts";
export type { HostileKind, HostileRequest } from "./fixtures/inputs/hostile-requests.ts";
export { hostileRequest } from "./fixtures/inputs/hostile-requests.ts";
export type { Leaky } from "./fixtures/inputs/seeded-secrets.ts";
export {
  CARELESS_REASON,
  leaksIn,
  leakyProject,
  SECRET_DATA,
  SEEDED_SECRETS,
} from "./fixtures/inputs/seeded-secrets.ts";
export type { FaultProxy } from "./fixtures/network/fault-proxy.ts";
export { faultsOf, startFaultProxy } from "./fixtures/network/fault-proxy.ts";
export { freePort } from "./fixtures/network/free-port.ts";
export { makeTestCertificate } from "./fixtures/network/test-certificate.ts";
export { storyOf } from "./fixtures/operations/story-of.ts";
export type { SubjectStory } from "./fixtures/operations/subject-story.ts";
export { subjectStories } from "./fixtures/operations/subject-story.ts";
export { hasPgBouncer, startPgBouncer } from "./fixtures/postgres/own-pgbouncer.ts";
export type { TestDatabase } from "./fixtures/postgres/test-database.ts";
export { createTestDatabase } from "./fixtures/postgres/test-database.ts";
export {
  eventually,
  publish,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "./fixtures/postgres/test-engine.ts";
export type { Till } from "./fixtures/sagas/till-project.ts";
export { tillProject } from "./fixtures/sagas/till-project.ts";
export { skipReason } from "./fixtures/skip-reason.ts";
export { sized } from "./fixtures/soak.ts";
export { CONTRACT_PROJECT } from "./fixtures/stores/contract-stores.ts";
