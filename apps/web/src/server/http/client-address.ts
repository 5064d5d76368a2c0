import { isIP } from "node:net";

const UNKNOWN = "unknown";
/**
 * Matches an address with a port, such as `203.0.113.9:4711` or `[2001:db8::1]:4711`. Some proxies include the port,
 * which differs per connection.
 */
const WITH_PORT = /^(?:\[([0-9a-f:.]+)\](?::\d{1,5})?|(\d+\.\d+\.\d+\.\d+):\d{1,5})$/i;
const IPV4_IN_IPV6 = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i;
/** An IPv6 client controls at least a /64 network (RFC 6177), which is four 16-bit groups. */
const NETWORK_GROUPS = 4;
const GROUPS = 8;

/**
 * The client's IP address, or undefined if unknown. Each trusted proxy appends an address to `X-Forwarded-For`; earlier
 * entries may be forged. Without a proxy, the server adds its own entry to every request, after `guarded-server.mjs`
 * has removed the client's header.
 */
export function clientAddress(headers: Headers, proxies: number): string | undefined {
  const entries = (headers.get("x-forwarded-for") ?? "").split(",").map((each) => each.trim());
  const entry = entries.at(-Math.max(1, proxies)) ?? "";
  const [, bracketed, before] = WITH_PORT.exec(entry) ?? [];
  const address = bracketed ?? before ?? entry;
  const plain = IPV4_IN_IPV6.exec(address)?.[1] ?? address;
  return isIP(plain) === 0 ? undefined : plain;
}

/** The rate-limit key for an address: the address itself for IPv4, and its /64 network for IPv6. */
export function countedAddress(address: string | undefined): string {
  if (address === undefined) return UNKNOWN;
  return isIP(address) === 6 ? networkOf(address) : address;
}

/** The /64 network of an IPv6 address, in canonical form. */
function networkOf(address: string): string {
  const [head = "", tail] = address.split("::");
  const groups = head === "" ? [] : head.split(":");
  const after = tail ? tail.split(":").length + (tail.includes(".") ? 1 : 0) : 0;
  const zeros = tail === undefined ? 0 : Math.max(0, GROUPS - groups.length - after);
  const all = [...groups, ...new Array<string>(zeros).fill("0"), ...(tail?.split(":") ?? [])];
  const network = all
    .slice(0, NETWORK_GROUPS)
    .map((each) => Number.parseInt(each, 16).toString(16));
  return `${network.join(":")}::/64`;
}
