import { setTimeout as delay } from "node:timers/promises";
import { findFreePort, isPortFree } from "../processes/free-port.ts";
import { CannotStartError } from "./errors.ts";

const POLL_MS = 100;

export interface ConsoleAddress {
  readonly port: number;
  readonly host: string;
}

/**
 * Choose the console's port. A requested port of 0 means any free port.
 *
 * @param options.patienceMs - how long to wait for a port in use, which a killed local stack may not have released yet
 * @throws {CannotStartError} if the port stays in use
 */
export async function claimPort(
  wanted: ConsoleAddress,
  options: { patienceMs: number; signal: AbortSignal },
): Promise<number> {
  const { port, host } = wanted;
  if (port === 0) return findFreePort();
  for (let waitedMs = 0; !(await isPortFree(port, host)); waitedMs += POLL_MS) {
    if (waitedMs >= options.patienceMs) {
      throw new CannotStartError(`port ${port} is in use: choose another with PORT or --port`);
    }
    await delay(POLL_MS, undefined, { signal: options.signal });
  }
  return port;
}
