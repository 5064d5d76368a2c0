import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { CannotStartError } from "../up/errors.ts";

/** What a worker is doing. Only `ok` is ready. */
export type WorkerStatus = "ok" | "starting" | "database-unavailable" | "stalled" | "stopping";

/** The worker's HTTP probes. */
export interface HealthServer {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Serve `/livez` and `/readyz`. Liveness ignores the database: restarting a worker does not fix an outage.
 *
 * @param address - without a host, all interfaces, because an orchestrator probes from outside the container
 * @throws {CannotStartError} if the address cannot be bound
 */
export async function startHealthServer(
  address: { readonly port: number; readonly host?: string },
  readStatus: () => WorkerStatus,
): Promise<HealthServer> {
  const server = createServer((request, response) => {
    const [code, body] = answer(request.url?.split("?")[0], readStatus());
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

function answer(path: string | undefined, status: WorkerStatus): readonly [number, object] {
  if (path === "/livez") return [200, { status: "ok" }];
  if (path === "/readyz") return [status === "ok" ? 200 : 503, { status }];
  return [404, { error: "not found; use /livez or /readyz" }];
}
