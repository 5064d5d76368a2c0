import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import { countOf, timeOf } from "../../raw-headers.ts";

/** The headers of a message in Celery's task protocol 2. */
interface CeleryTask {
  readonly name: string;
  readonly id: string;
  readonly retries: number;
  /** After this time, a worker acknowledges the task without running it. */
  readonly expiresAt?: Date;
}

/** The Celery task that a message carries; undefined if it is not a Celery message. */
export function celeryTask({ headers }: RawMessage): CeleryTask | undefined {
  const { lang, task: name, id, retries, expires } = headers;
  if (lang === undefined || name === undefined || id === undefined) return undefined;
  const hasZone = /(Z|[+-]\d\d:?\d\d)$/.test(expires ?? "");
  return {
    name,
    id,
    retries: countOf(retries) ?? 0,
    expiresAt: timeOf(expires === undefined || hasZone ? expires : `${expires}Z`),
  };
}
