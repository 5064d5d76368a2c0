import { describe, expect, it } from "vitest";
import { envelopeWorkKey } from "./envelope-work-key.ts";

describe("envelopeWorkKey (the key of an envelope's dead letter)", () => {
  it("combines the envelope's id and source, because another source may use the same id", () => {
    const one = envelopeWorkKey({ id: "1", source: "/orders" });
    expect(envelopeWorkKey({ id: "1", source: "/orders" })).toBe(one);
    expect(envelopeWorkKey({ id: "1", source: "/payments" })).not.toBe(one);
    expect(envelopeWorkKey({ id: "2", source: "/orders" })).not.toBe(one);
  });

  it("matches the key that the SQL migration computed for existing dead letters", () => {
    // The expected value comes from: SELECT 'envelope:' || 'e-1' || '@' || left(encode(sha256(convert_to('/größe',
    // 'UTF8')), 'hex'), 16)
    expect(envelopeWorkKey({ id: "e-1", source: "/größe" })).toBe("envelope:e-1@59e7eb6a9caec45d");
  });

  it("stays short enough for a database index no matter how long the source is", () => {
    const source = `/${"ab".repeat(511)}`;
    expect(envelopeWorkKey({ id: "e-1", source }).length).toBeLessThan(64);
  });
});
