/** What the migrations need of the engine. Every run of the integration tests loads them, and the whole engine loads slowly. */
export {
  FORMAT_RELEASE,
  isReleaseBefore,
  PREVIOUS_RELEASE,
  RELEASE,
} from "../../kernel/release.ts";
export type { DatabasePassword } from "../../ports/database-password.ts";
export { ConfiguredClient } from "./connections/configured-client.ts";
export { openPool } from "./connections/open-pool.ts";
export { checkRelease } from "./connections/release-check.ts";
export { installReportView, isReportViewOutdated } from "./outcomes/report-view.ts";
export { sqlStateOf } from "./pg-errors.ts";
export { fromPg } from "./sql.ts";
export { listWorkerReleases } from "./workers/list-worker-releases.ts";
