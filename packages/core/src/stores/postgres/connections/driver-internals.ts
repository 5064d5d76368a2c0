import { Duplex } from "node:stream";
import type pg from "pg";
import { InvalidConfigError } from "../../../kernel/errors.ts";

/**
 * Check the undocumented parts of `pg` on which transaction settings, the server pin and the detection of lost
 * connections depend. Each would stop working without an error if a version of `pg` changed them.
 *
 * @param run - runs a statement that returns a row
 * @throws {InvalidConfigError} naming what is missing
 */
export async function withDriverCheck<Result>(
  client: pg.Client & { readonly processID: unknown },
  run: () => Promise<Result>,
): Promise<Result> {
  const { connection } = client;
  const unseen = new Set(["rowDescription", "dataRow", "commandComplete", "readyForQuery"]);
  for (const event of unseen) connection.prependOnceListener(event, () => unseen.delete(event));
  const result = await run();
  const methods = ["query", "parse", "bind", "execute"] as const;
  const [missing] = [
    ...[...unseen].map((event) => `the connection's '${event}' event`),
    ...methods.flatMap((name) => (typeof connection[name] === "function" ? [] : `'${name}'`)),
    ...(connection.stream instanceof Duplex ? [] : ["the connection's 'stream'"]),
    ...(typeof client.processID === "number" ? [] : ["the client's 'processID'"]),
  ];
  if (missing === undefined) return result;
  throw new InvalidConfigError("pg", `is a version without ${missing}: install pg@8.23.1`);
}
