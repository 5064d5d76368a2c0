// `sagascope/core/testing`: the Vitest suites for a custom broker, dead-letter queue or outbox storage.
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
export type { BrokerElsewhere } from "./fixtures/brokers/doomed-consumer.ts";
export type {
  ContractMessage,
  OutboxContractOptions,
  OutboxStorageUnderTest,
  StoredMessage,
} from "./fixtures/outbox/outbox-contract-bench.ts";
export {
  createFakeBroker,
  type DrainOptions,
  type FakeBroker,
  type FakeHandler,
} from "./kit/fake-broker.ts";
export {
  createMemoryEngine,
  type MemoryEngine,
  type MemoryEngineOptions,
  type MemoryInstance,
} from "./kit/memory-engine.ts";
