import { describe, expect, it } from "vitest";
import { displayRedactorOf } from "./personal-data.ts";
import { redactorOf } from "./redaction-settings.ts";

const shown = displayRedactorOf();

describe("text that people see", () => {
  it.each([
    ["550 <ilse.varnow+shop@mail.example.co.uk>: full", "550 <***>: full"],
    ["to 'o'brien@example.ie', jürgen@müller.de.", "to '***', ***."],
    ["GET /users?q=ilse%40example.test&page=2", "GET /users?q=***&page=2"],
    ["order/ilse@example.test/charge/1", "order/***/charge/1"],
    [`${"a long title ".repeat(11)}ilse@exa`, `${"a long title ".repeat(11)}***`],
    ["no 221B Baker Street, London NW1 6XE", "no ***, London NW1 6XE"],
    ["350 5th Avenue is closed", "*** is closed"],
    ["an Hauptstraße 5a, 10115 Berlin", "an ***, 10115 Berlin"],
    ["Berliner Str. 12 unbekannt", "*** unbekannt"],
    ["12 rue de la Paix, 75002 Paris", "***, 75002 Paris"],
    ['rejected {"street":"Torp 7","city":"Lund"}', 'rejected {"street":"***","city":"Lund"}'],
  ])("hides the addresses in %s", (text, masked) => {
    expect(shown.redactText(text)).toBe(masked);
    expect(shown.redactText(masked)).toBe(masked);
    expect(redactorOf().redactText(text)).toBe(text);
  });

  it.each([
    "amqp://guest@rabbit.internal:5672 refused",
    "at run (/app/node_modules/.pnpm/pg@8.11.3/node_modules/pg/lib/client.js:1:1)",
    "logo@2x.png is missing",
    "order@v2",
    "503 Service Unavailable",
    "invalid address: unknown",
  ])("leaves %s readable", (text) => {
    expect(shown.redactText(text)).toBe(text);
  });

  it("hides a street of any form that an error quotes from its context", () => {
    const context = { to: { street: "Torp 7", city: "Lund" } };
    expect(shown.redactErrorText("no Torp 7 in Lund", context)).toBe("no *** in Lund");
  });

  // A quadratic pattern would need minutes for each of these.
  it.each(["a", "a@", "@a.", "a%40", "a.", "1 A", "1 Aa ", "Aa-", "Calle a ", "street="])(
    "scans a long repetition of '%s'",
    (part) => {
      expect(shown.redactText(`${part.repeat(50_000)} 1 ilse@example.test`)).toMatch(/\*{3}$/);
    },
  );
});

describe("data that people see", () => {
  it("hides street lines, but no city, postcode or technical address", () => {
    const place = { postcode: "753 20", city: "Uppsala", country: "SE" };
    const technical = { address: "127.0.0.1", ipAddress: "::1", lines: ["two words"], line: 3 };
    const data = {
      address: "Torp 7",
      shipping_address: { line1: "Torp 7", lines: ["Torp 7"], houseNumber: 7, ...place },
      billing: { address1: "Torp 7", addressLine2: "4", streetName: "Torp", ...place },
      technical,
    };
    expect(shown.redact(data).value).toEqual({
      address: "***",
      shipping_address: { line1: "***", lines: "***", houseNumber: "***", ...place },
      billing: { address1: "***", addressLine2: "***", streetName: "***", ...place },
      technical,
    });
    expect(redactorOf().redact(data).paths).toEqual([]);
  });

  it("keeps an envelope's subject, but no other field of that name", () => {
    const subject = "ilse@example.test";
    const envelope = { id: "1", type: "a", subject, data: { subject: "omar@example.test" } };
    expect(shown.redact(envelope).value).toEqual({ ...envelope, data: { subject: "***" } });
    expect(shown.redact({ subject }).value).toEqual({ subject: "***" });
  });

  it.each([
    [{ allowedKeys: ["to", "street"] }, []],
    [{ allowedKeys: ["to"] }, ["/street"]],
    [{ emails: false }, ["/street"]],
    [{ values: false }, ["/street"]],
    [{ keys: [], values: false }, []],
    [{ mode: "substrings" as const }, []],
  ])("follows the settings %j", (settings, paths) => {
    const data = { to: ["ilse@example.test"], street: "12 Quince Lane" };
    expect(displayRedactorOf(settings).redact(data).paths).toEqual(paths);
  });
});
