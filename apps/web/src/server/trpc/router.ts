import { router } from "./init.ts";
import { accountRouter } from "./routers/account.ts";
import { alertsRouter } from "./routers/alerts.ts";
import { approvalsRouter } from "./routers/approvals.ts";
import { asyncapiRouter } from "./routers/asyncapi.ts";
import { auditRouter } from "./routers/audit.ts";
import { choreographyRouter } from "./routers/choreography.ts";
import { commandLineRouter } from "./routers/command-line.ts";
import { conversationsRouter } from "./routers/conversations.ts";
import { deadLettersRouter } from "./routers/dead-letters.ts";
import { envelopesRouter } from "./routers/envelopes.ts";
import { erasureRouter } from "./routers/erasure.ts";
import { failedSagasRouter } from "./routers/failed-sagas.ts";
import { incidentsRouter } from "./routers/incidents.ts";
import { instanceJobsRouter } from "./routers/instance-jobs.ts";
import { instancesRouter } from "./routers/instances.ts";
import { liveRouter } from "./routers/live.ts";
import { machinesRouter } from "./routers/machines.ts";
import { operationsRouter } from "./routers/operations.ts";
import { overviewRouter } from "./routers/overview.ts";
import { pipesRouter } from "./routers/pipes.ts";
import { placesRouter } from "./routers/places.ts";
import { replayJobsRouter } from "./routers/replay-jobs.ts";
import { rolesRouter } from "./routers/roles.ts";
import { searchRouter } from "./routers/search.ts";
import { servicesRouter } from "./routers/services.ts";
import { sessionRouter } from "./routers/session.ts";
import { settingsRouter } from "./routers/settings.ts";
import { sharesRouter } from "./routers/shares.ts";
import { shellRouter } from "./routers/shell.ts";
import { subjectsRouter } from "./routers/subjects.ts";
import { tokensRouter } from "./routers/tokens.ts";
import { usersRouter } from "./routers/users.ts";
import { viewsRouter } from "./routers/views.ts";
import { welcomeRouter } from "./routers/welcome.ts";

export const appRouter = router({
  alerts: alertsRouter,
  account: accountRouter,
  approvals: approvalsRouter,
  asyncapi: asyncapiRouter,
  audit: auditRouter,
  choreography: choreographyRouter,
  commandLine: commandLineRouter,
  conversations: conversationsRouter,
  deadLetters: deadLettersRouter,
  envelopes: envelopesRouter,
  erasure: erasureRouter,
  failedSagas: failedSagasRouter,
  incidents: incidentsRouter,
  instanceJobs: instanceJobsRouter,
  instances: instancesRouter,
  live: liveRouter,
  machines: machinesRouter,
  operations: operationsRouter,
  overview: overviewRouter,
  replayJobs: replayJobsRouter,
  pipes: pipesRouter,
  places: placesRouter,
  roles: rolesRouter,
  search: searchRouter,
  services: servicesRouter,
  session: sessionRouter,
  settings: settingsRouter,
  shares: sharesRouter,
  shell: shellRouter,
  subjects: subjectsRouter,
  tokens: tokensRouter,
  users: usersRouter,
  views: viewsRouter,
  welcome: welcomeRouter,
});

/** The only export of `server/` that browser code imports, and only as a type. */
export type AppRouter = typeof appRouter;
