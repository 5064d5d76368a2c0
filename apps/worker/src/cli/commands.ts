import type { Command } from "./command.ts";
import { approvalsApprove, approvalsList, approvalsReject } from "./commands/approvals.ts";
import { asyncapi } from "./commands/asyncapi.ts";
import { asyncapiDiff } from "./commands/asyncapi-diff.ts";
import { asyncapiDelete, asyncapiImport, asyncapiList } from "./commands/asyncapi-services.ts";
import { auditExport, auditList, auditVerify } from "./commands/audit.ts";
import { chartCheck } from "./commands/chart.ts";
import { consoleCommand } from "./commands/console.ts";
import { diagnose } from "./commands/diagnose.ts";
import { dlqList, dlqLookup, dlqReplay, dlqResolve, dlqShow } from "./commands/dlq.ts";
import { dlqArchive, dlqRestore } from "./commands/dlq-archive.ts";
import { dlqGroup, dlqGroups } from "./commands/dlq-groups.ts";
import { dlqPurge } from "./commands/dlq-purge.ts";
import { dlqPutBack } from "./commands/dlq-put-back.ts";
import { dlqUnseal } from "./commands/dlq-unseal.ts";
import { docs } from "./commands/docs.ts";
import { doctor } from "./commands/doctor.ts";
import { eraseDryRun, eraseRun, eraseShow } from "./commands/erase.ts";
import { feedsDelete, feedsList, feedsMove } from "./commands/feeds.ts";
import { init } from "./commands/init.ts";
import {
  instancesCompensate,
  instancesMigrate,
  instancesRecord,
  instancesRestart,
  instancesResume,
  instancesRetry,
  instancesRewind,
  instancesSend,
  instancesSkip,
  instancesTerminate,
  instancesUndo,
} from "./commands/instance-actions.ts";
import { instancesList, instancesNote, instancesShow } from "./commands/instances.ts";
import { instancesFailures } from "./commands/instances-failures.ts";
import { instancesRetries } from "./commands/instances-retries.ts";
import { instancesSelect } from "./commands/instances-select.ts";
import { migrate } from "./commands/migrate.ts";
import { ordersResolve } from "./commands/orders.ts";
import { outboxStats } from "./commands/outbox.ts";
import { outboxLetters } from "./commands/outbox-letters.ts";
import { projectCheck } from "./commands/project.ts";
import { projectSetSchema } from "./commands/project-schema.ts";
import { publish } from "./commands/publish.ts";
import {
  replayJobCancel,
  replayJobList,
  replayJobPause,
  replayJobPreview,
  replayJobResume,
  replayJobShow,
  replayJobStart,
} from "./commands/replay-job.ts";
import { retentionPurge } from "./commands/retention.ts";
import { scheduledCancel, scheduledList } from "./commands/scheduled.ts";
import {
  schedulesList,
  schedulesPause,
  schedulesResume,
  schedulesRun,
} from "./commands/schedules.ts";
import {
  sealKeysAcceptLoss,
  sealKeysList,
  sealKeysNew,
  sealKeysReseal,
} from "./commands/seal-keys.ts";
import { servicesList, servicesPause, servicesResume } from "./commands/services.ts";
import { tokenCreate, tokenList, tokenRevoke } from "./commands/token.ts";
import { dev, up } from "./commands/up.ts";
import { usersResetLink, usersResetSecondFactor } from "./commands/users.ts";
import { verify } from "./commands/verify.ts";
import { worker } from "./commands/worker.ts";
import { workersList, workersRelease } from "./commands/workers.ts";

/** Keyed by command name, which may have several words (`token create`). */
export const COMMANDS: Readonly<Record<string, Command>> = {
  init,
  dev,
  up,
  migrate,
  doctor,
  console: consoleCommand,
  worker,
  publish,
  diagnose,
  "instances list": instancesList,
  "instances show": instancesShow,
  "instances note": instancesNote,
  "instances send": instancesSend,
  "instances resume": instancesResume,
  "instances skip": instancesSkip,
  "instances record": instancesRecord,
  "instances retries": instancesRetries,
  "instances retry": instancesRetry,
  "instances failures": instancesFailures,
  "instances restart": instancesRestart,
  "instances compensate": instancesCompensate,
  "instances undo": instancesUndo,
  "instances terminate": instancesTerminate,
  "instances rewind": instancesRewind,
  "instances migrate": instancesMigrate,
  "instances select": instancesSelect,
  "dlq list": dlqList,
  "dlq show": dlqShow,
  "dlq replay": dlqReplay,
  "dlq lookup": dlqLookup,
  "dlq resolve": dlqResolve,
  "dlq put-back": dlqPutBack,
  "dlq purge": dlqPurge,
  "dlq archive": dlqArchive,
  "dlq restore": dlqRestore,
  "dlq unseal": dlqUnseal,
  "dlq groups": dlqGroups,
  "dlq group": dlqGroup,
  "replay-job preview": replayJobPreview,
  "replay-job start": replayJobStart,
  "replay-job pause": replayJobPause,
  "replay-job resume": replayJobResume,
  "replay-job cancel": replayJobCancel,
  "replay-job show": replayJobShow,
  "replay-job list": replayJobList,
  "services list": servicesList,
  "services pause": servicesPause,
  "services resume": servicesResume,
  "feeds list": feedsList,
  "feeds move": feedsMove,
  "feeds delete": feedsDelete,
  "orders resolve": ordersResolve,
  "outbox stats": outboxStats,
  "outbox dead-letters": outboxLetters,
  "retention purge": retentionPurge,
  "scheduled list": scheduledList,
  "scheduled cancel": scheduledCancel,
  "schedules list": schedulesList,
  "schedules pause": schedulesPause,
  "schedules resume": schedulesResume,
  "schedules run": schedulesRun,
  "chart check": chartCheck,
  "project check": projectCheck,
  "project set-schema": projectSetSchema,
  verify,
  "asyncapi list": asyncapiList,
  "asyncapi diff": asyncapiDiff,
  "asyncapi import": asyncapiImport,
  "asyncapi delete": asyncapiDelete,
  asyncapi,
  docs,
  "erase dry-run": eraseDryRun,
  "erase run": eraseRun,
  "erase show": eraseShow,
  "approvals list": approvalsList,
  "approvals approve": approvalsApprove,
  "approvals reject": approvalsReject,
  "audit list": auditList,
  "audit verify": auditVerify,
  "audit export": auditExport,
  "seal-keys list": sealKeysList,
  "seal-keys new": sealKeysNew,
  "seal-keys reseal": sealKeysReseal,
  "seal-keys accept-loss": sealKeysAcceptLoss,
  "token create": tokenCreate,
  "token list": tokenList,
  "token revoke": tokenRevoke,
  "users reset-link": usersResetLink,
  "users reset-second-factor": usersResetSecondFactor,
  "workers list": workersList,
  "workers release": workersRelease,
};
