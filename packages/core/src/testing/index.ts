export { brokerContract } from "./contracts/brokers/broker.contract.ts";
export {
  type BrokerFaults,
  brokerFaultsContract,
  type FaultAbilities,
} from "./contracts/brokers/broker-faults.contract.ts";
export type { BrokerContractOptions, BrokerUnderTest } from "./contracts/brokers/contract-bench.ts";
export {
  deadLetterQueueContract,
  type FailingService,
} from "./contracts/brokers/dead-letter-queue.contract.ts";
export { outboxStorageContract } from "./contracts/outbox/outbox-storage.contract.ts";
export {
  type BrokerElsewhere,
  type DoomedConsumer,
  startDoomedConsumer,
} from "./fixtures/brokers/doomed-consumer.ts";
export {
  isKafkaMissing,
  loadTestKafka,
} from "./fixtures/brokers/kafka-installation.ts";
export { type MockKafka, startMockKafka } from "./fixtures/brokers/mock-kafka.ts";
export {
  type TestBrokerServer,
  type TestBrokers,
  testBrokers,
} from "./fixtures/brokers/test-brokers.ts";
export { readGolden } from "./fixtures/golden.ts";
export {
  type HostileKind,
  type HostileRequest,
  hostileRequest,
} from "./fixtures/inputs/hostile-requests.ts";
export { HOSTILE_TEXTS, type HostileNames } from "./fixtures/inputs/hostile-values.ts";
export {
  BUILT_IN_SECRETS,
  CARELESS_REASON,
  type Leaky,
  leaksIn,
  leakyProject,
  SECRET_DATA,
  SEEDED_SECRETS,
} from "./fixtures/inputs/seeded-secrets.ts";
export { type FaultProxy, faultsOf, startFaultProxy } from "./fixtures/network/fault-proxy.ts";
export { freePort } from "./fixtures/network/free-port.ts";
export { makeTestCertificate } from "./fixtures/network/test-certificate.ts";
export { storyOf } from "./fixtures/operations/story-of.ts";
export { type SubjectStory, subjectStories } from "./fixtures/operations/subject-story.ts";
export { makeMemoryOutbox } from "./fixtures/outbox/memory-outbox-contract.ts";
export type {
  ContractMessage,
  OutboxContractOptions,
  OutboxLaterUnderTest,
  OutboxStorageUnderTest,
  StoredMessage,
} from "./fixtures/outbox/outbox-contract-bench.ts";
export { hasPgBouncer, startPgBouncer } from "./fixtures/postgres/own-pgbouncer.ts";
export { postgresInspection } from "./fixtures/postgres/postgres-inspection.ts";
export type { TestDatabase, TestServer } from "./fixtures/postgres/test-database.ts";
export { createTestDatabase } from "./fixtures/postgres/test-database.ts";
export {
  eventually,
  publish,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "./fixtures/postgres/test-engine.ts";
export { type Till, tillProject } from "./fixtures/sagas/till-project.ts";
export { skipReason } from "./fixtures/skip-reason.ts";
export { IS_SOAK, sized } from "./fixtures/soak.ts";
export {
  commitOf,
  doneWith,
  effectWrite,
  historyWrite,
  instanceWrite,
  letterOf,
  receiptOf,
  timerWrite,
} from "./fixtures/stores/commit-makers.ts";
export {
  CONTRACT_PROJECT,
  type EngineContractOptions,
  type StoresRequest,
  type StoresUnderTest,
} from "./fixtures/stores/contract-stores.ts";
export type {
  FeedContractOptions,
  FeedStoresUnderTest,
} from "./fixtures/stores/feed-contract-stores.ts";
export { makeMemoryStores } from "./fixtures/stores/memory-contract-stores.ts";
export { openPostgresContracts } from "./fixtures/stores/postgres-contract-stores.ts";
export {
  createFakeBroker,
  type DrainOptions,
  type FakeBroker,
  type FakeHandler,
} from "./kit/fake-broker.ts";
export { type ManualClock, manualClock } from "./kit/manual-clock.ts";
export {
  createMemoryEngine,
  type MemoryEngine,
  type MemoryEngineOptions,
  type MemoryInstance,
} from "./kit/memory-engine.ts";
export { type SimulatedClock, simulatedClock } from "./kit/simulated-clock.ts";
