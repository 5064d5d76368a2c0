export type {
  CommandRequest,
  InstanceRequest,
  LetterRequest,
} from "../../operations/commands/command-request.ts";
export type {
  OutgoingMessage,
  OutgoingTime,
  OutgoingTimer,
  TimerOptions,
} from "../../outbox/outgoing.ts";
export type { DatabasePassword } from "../../ports/database-password.ts";
export type { WorkCounted, WorkCounts } from "../../ports/work-counts.ts";
export { openPool, type PoolOptions } from "./connections/open-pool.ts";
export { createServerPin, type ServerPin } from "./connections/server-pin.ts";
export {
  findLetterView,
  type LetterSummary,
  type LetterView,
  listLetters,
} from "./dead-letters/list-letters.ts";
export { type EnginePools, openEnginePools } from "./engine-pools.ts";
export { type LowestFeedCursor, lowestFeedCursor } from "./feeds/lowest-feed-cursor.ts";
export { postgresFeedStores } from "./feeds/postgres-feed-stores.ts";
export { type HistoryView, listHistory } from "./instances/list-history.ts";
export { awaitCommand, type CommandView } from "./operations/find-command.ts";
export { requestCommand } from "./operations/request-command.ts";
export { cancelScheduled } from "./outbox/cancel-scheduled.ts";
export type { OutgoingEvent } from "./outbox/event-rows.ts";
export type { PublishedCounts } from "./outbox/publish-and-wake.ts";
export { publishEvents } from "./outbox/publish-events.ts";
export { toPostgresQueue } from "./outbox/queue-relay.ts";
export { type Scheduled, scheduleEvents } from "./outbox/schedule-events.ts";
export {
  listDeadLetters,
  type OutboxLetterFilter,
  type OutboxLetterView,
} from "./outbox/table/list-dead-letters.ts";
export { outboxDeadLetters } from "./outbox/table/outbox-dead-letters.ts";
export {
  DEFAULT_OUTBOX_TABLE,
  defineOutboxTable,
  type OutboxColumns,
  type OutboxTable,
  type OutboxTableOptions,
} from "./outbox/table/outbox-table.ts";
export { outboxTableSql } from "./outbox/table/outbox-table-sql.ts";
export { type OutboxWakeUpOptions, outboxWakeUps } from "./outbox/table/outbox-wake-ups.ts";
export { postgresOutbox } from "./outbox/table/postgres-outbox.ts";
export { publishMessages } from "./outbox/table/publish-messages.ts";
export { requireOutboxTable } from "./outbox/table/require-outbox-table.ts";
export { cancelTimers, setTimers } from "./outbox/table/set-timers.ts";
export { requeueDeadLetters, resolveDeadLetters } from "./outbox/table/settle-dead-letters.ts";
export { type PostgresEngineSettings, postgresEngineStores } from "./postgres-engine-stores.ts";
export {
  keepRegistered,
  type Registration,
  type RegistrationOptions,
} from "./projects/keep-registered.ts";
export { registerProject } from "./projects/register-project.ts";
export {
  fromPg,
  fromPgPool,
  fromPrisma,
  fromPrismaClient,
  type PrismaLikeClient,
  type PrismaTransaction,
  type Sql,
  type SqlPool,
  type TransactionalSql,
} from "./sql.ts";
export type { Transaction } from "./transactions/transaction.ts";
export type { AnswerPatience } from "./watch-answers.ts";
