import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { CannotStartError } from "../up/errors.ts";

/** What a worker is doing. Only `ok` is ready. */
export type WorkerStatus = "ok" | "starting" | "database-unavailable" | "stalled" | "stopping";

/** A dead-letter source or an intake, as this worker sees it. */
export interface InputHealth {
  readonly kind: string;
  readonly name: string;
  readonly state: string;
}

/** The worker's HTTP probes. */
export interface HealthServer {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Serve `/livez` and `/readyz`. Liveness fails for a stall or a rejected password, and not in an outage, which a restart does not fix.
 * Sources and intakes are listed in the body of `/readyz` but never change its status code, because the worker still
 * does its other work.
 *
 * @param address - without a host, listens on all interfaces, because an orchestrator probes from outside the container
 * @throws {CannotStartError} if the address cannot be bound
 */
export async function startHealthServer(
  address: { readonly port: number; readonly host?: string },
  readStatus: () => WorkerStatus,
  readInputs: () => readonly InputHealth[] = () => [],
  isLive: () => boolean = () => true,
  isPasswordRejected: () => boolean = () => false,
): Promise<HealthServer> {
  const server = createServer((request, response) => {
    const status = readStatus();
    const isLockedOut = status === "database-unavailable" && isPasswordRejected();
    const liveness = isLockedOut ? "password-rejected" : isLive() ? "ok" : "stalled";
    const [code, body] = answer(request.url?.split("?")[0], status, readInputs, liveness);
    response.writeHead(code, { "content-type": "application/json", "cache-control": "no-store" });
    response.end(JSON.stringify(body));
  });
  try {
    await once(server.listen(address), "listening");
  } catch (cause) {
    const reason = (cause as Error).message;
    throw new CannotStartError(`cannot listen on health port ${address.port}: ${reason}`, {
      cause,
    });
  }
  return {
    port: (server.address() as AddressInfo).port,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function answer(
  path: string | undefined,
  status: WorkerStatus,
  readInputs: () => readonly InputHealth[],
  liveness: "ok" | "stalled" | "password-rejected",
): readonly [number, object] {
  if (path === "/livez") return [liveness === "ok" ? 200 : 503, { status: liveness }];
  if (path !== "/readyz") return [404, { error: "not found; use /livez or /readyz" }];
  // The port is unauthenticated, so error messages are omitted.
  const inputs = readInputs().map(({ kind, name, state }) => ({ kind, name, state }));
  return [status === "ok" ? 200 : 503, inputs.length === 0 ? { status } : { status, inputs }];
}
