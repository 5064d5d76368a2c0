import {
  diagnoseSubject,
  forgetFeed,
  listFeedHolders,
  listFeeds,
  listInstances,
  listInstancesOfSubject,
  maskKeptErrors,
  moveFeedCursor,
  readDisplayRedaction,
  requireVersion,
} from "@sagascope/core/internal";
import { findInstance, type SqlPool } from "@sagascope/core/postgres";
import { askWorker } from "../ask-worker.ts";
import type { EngineClient } from "./engine-client.ts";

/** Work on the database itself. */
export function databaseEngineClient(sql: SqlPool, actor: string): EngineClient {
  return {
    listInstances: (filter) => listInstances(sql, filter),
    listInstancesOfSubject: (subject) => listInstancesOfSubject(sql, subject),
    async findInstance(machineId, subject) {
      const found = await findInstance(sql, machineId, subject);
      if (found === undefined) return undefined;
      const { snapshot, ...instance } = found;
      const redaction = await readDisplayRedaction(sql);
      const { value: context } = redaction
        .of(machineId)
        .redact(maskKeptErrors(found.context, snapshot));
      return { ...instance, context: context as typeof found.context };
    },
    diagnoseSubject: (subject) => diagnoseSubject(sql, subject),
    async actOnInstance({ machineId, subject, timeoutMs, ...request }) {
      const { action } = request;
      // A worker would refuse it too, but none may be running.
      if (action.kind === "migrate" && action.version !== undefined) {
        await requireVersion(sql, machineId, action.version);
      }
      const asked = {
        ...request,
        kind: "instance" as const,
        target: { machineId, subject },
        actor,
      };
      return askWorker(sql, asked, timeoutMs);
    },
    listFeeds: (project) => listFeeds(sql, project === undefined ? {} : { project }),
    listFeedHolders: () => listFeedHolders(sql),
    moveFeed: (act) => moveFeedCursor(sql, { ...act, actor }),
    forgetFeed: (act) => forgetFeed(sql, { ...act, actor }),
  };
}
