import type { LookupAddress } from "node:dns";
import { lookup as resolveName } from "node:dns/promises";
import { isIP } from "node:net";
import { withinTime } from "../../kernel/within-time.ts";
import { HostNotAllowedError } from "./errors.ts";
import { isPrivateAddress } from "./private-addresses.ts";

const LOOKUP_MS = 10_000;

type ResolveHost = (host: string) => Promise<readonly LookupAddress[]>;

const resolveHost: ResolveHost = (host) => resolveName(host, { all: true });

/**
 * Resolve a host and check every address, so that an alert cannot be used to reach an internal network (SSRF). Callers
 * must connect to these addresses without resolving the name again, which prevents DNS rebinding.
 *
 * @param allowedHosts - hosts that may be private, in lower case
 * @throws {HostNotAllowedError} if the host has a private address and is not in `allowedHosts`
 */
export async function addressesOf(
  host: string,
  allowedHosts: ReadonlySet<string>,
  resolve: ResolveHost = resolveHost,
): Promise<readonly LookupAddress[]> {
  const name = host.toLowerCase().replace(/^\[|\]$/g, "");
  const family = isIP(name);
  const addresses =
    family === 0
      ? await withinTime({ timeoutMs: LOOKUP_MS }, () => resolve(name))
      : [{ address: name, family }];
  if (addresses.length === 0) throw new Error(`host '${host}' has no address`);
  if (!allowedHosts.has(name) && addresses.some(({ address }) => isPrivateAddress(address))) {
    throw new HostNotAllowedError(
      `host '${host}' is in a private network; list it in SAGASCOPE_ALERT_HOSTS to allow it`,
    );
  }
  return addresses;
}
