import { describe, expect, it } from "vitest";
import { clientAddress, countedAddress } from "./client-address.ts";

const from = (text: string, proxies: number) =>
  clientAddress(new Headers({ "x-forwarded-for": text }), proxies);

describe("clientAddress", () => {
  it("uses the X-Forwarded-For entry that the server itself added when there is no proxy", () => {
    expect(from("203.0.113.9", 0)).toBe("203.0.113.9");
  });

  it("uses the outermost trusted proxy's entry, ignoring client-supplied ones", () => {
    expect(from("1.1.1.1, 203.0.113.9", 1)).toBe("203.0.113.9");
    expect(from("1.1.1.1, 203.0.113.9, 10.0.0.2", 2)).toBe("203.0.113.9");
  });

  it("is undefined for a missing or invalid address", () => {
    expect(from("'; DROP TABLE x --", 0)).toBeUndefined();
    expect(from("1:2", 0)).toBeUndefined();
    expect(clientAddress(new Headers(), 1)).toBeUndefined();
    expect(from("203.0.113.9", 3)).toBeUndefined();
  });

  it("strips the port and the IPv4-mapped prefix", () => {
    expect(from("203.0.113.9:4711", 1)).toBe("203.0.113.9");
    expect(from("[2001:db8::1]:4711", 1)).toBe("2001:db8::1");
    expect(from("::ffff:203.0.113.9", 0)).toBe("203.0.113.9");
  });
});

describe("countedAddress (the rate-limit key for an IP address)", () => {
  it("returns the /64 network for an IPv6 address, because one client controls the whole network", () => {
    const [one, other, elsewhere] = [
      "2001:db8:0:7::1",
      "2001:0DB8:0000:0007:ffff:ffff:ffff:ffff",
      "2001:db8:0:8::1",
    ].map(countedAddress);
    expect(one).toBe("2001:db8:0:7::/64");
    expect(other).toBe(one);
    expect(elsewhere).not.toBe(one);
    expect(countedAddress("::1")).toBe("0:0:0:0::/64");
    expect(countedAddress("2001:db8::7:0:0:192.0.2.1")).toBe("2001:db8:0:7::/64");
  });

  it("returns an IPv4 address unchanged, and one shared key for unknown addresses", () => {
    expect(countedAddress("203.0.113.9")).toBe("203.0.113.9");
    expect(countedAddress(undefined)).toBe("unknown");
  });
});
