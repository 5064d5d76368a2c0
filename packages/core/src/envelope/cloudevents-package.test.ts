import { CloudEvent, HTTP } from "cloudevents";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { receivedJson } from "../testing/fixtures/inputs/json-samples.ts";
import { fromSdkEvent, toSdkCloudEvent, toSdkEvent } from "./cloudevents-sdk.ts";
import { createEnvelope } from "./create-envelope.ts";
import { encodeEnvelope } from "./encode-envelope.ts";
import type { Envelope } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";
import { decodeHttpEvents } from "./http/decode-http-events.ts";
import {
  encodeHttpBinary,
  encodeHttpStructured,
  type HttpEventMessage,
} from "./http/encode-http-events.ts";

/** These tests check interoperability with the real `cloudevents` package, in both directions. */
const envelope = createEnvelope({
  type: "order.paid",
  source: "/shop",
  subject: "order 42 €",
  time: "2026-08-20T10:11:12.000Z",
  data: { total: 99, lines: [{ sku: "a", ok: true }], note: "größer" },
  correlationid: "c-1",
  causationid: "c-0",
  extensions: {
    tenant: "acme",
    xsmattempt: 1,
    traceparent: "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
  },
});

/** Decode one of our HTTP messages with the package. */
function readByPackage({ headers, body }: HttpEventMessage): CloudEvent<unknown>[] {
  const message = { headers: { ...headers }, body: Buffer.from(body).toString("utf8") };
  const read = HTTP.toEvent(message) as CloudEvent<unknown> | CloudEvent<unknown>[];
  return [read].flat();
}

/** Decode one of the package's HTTP messages with our decoder. */
function readByUs({ headers, body }: { headers: object; body?: unknown }): Envelope[] {
  const text = typeof body === "string" ? body : JSON.stringify(body ?? "");
  return decodeHttpEvents({
    headers: headers as Record<string, string>,
    body: Buffer.from(text, "utf8"),
  });
}

describe("interoperability with the cloudevents npm package", () => {
  it("an envelope is unchanged after conversion to a CloudEvent object and back [ENV-38] [PUB-09]", async () => {
    const event = await toSdkCloudEvent(envelope);

    expect(event).toBeInstanceOf(CloudEvent);
    expect((event as CloudEvent<unknown>).validate()).toBe(true);
    expect(fromSdkEvent(event)).toStrictEqual(envelope);
  });

  it("a CloudEvent object is unchanged after conversion to an envelope and back", () => {
    const event = new CloudEvent({
      type: "parcel.sent",
      source: "/carrier",
      subject: "o-1",
      data: { parcel: 7 },
      tenant: "acme",
    });

    const read = fromSdkEvent(event);

    expect(read).toMatchObject({
      id: event.id,
      type: "parcel.sent",
      time: event.time,
      data: { parcel: 7 },
      extensions: { tenant: "acme" },
    });
    expect({ ...new CloudEvent(toSdkEvent(read)) }).toEqual({
      ...event,
      datacontenttype: "application/json",
    });
  });

  it.each([
    ["binary", HTTP.binary],
    ["structured", HTTP.structured],
  ] as const)(
    "Sagascope decodes HTTP messages that the package encodes in %s mode [ENV-38]",
    (_mode, write) => {
      expect(readByUs(write(new CloudEvent(toSdkEvent(envelope))))).toStrictEqual([envelope]);
    },
  );

  it("the package decodes HTTP messages that Sagascope encodes in structured mode [ENV-38]", () => {
    const read = readByPackage(encodeHttpStructured(envelope));

    expect(read).toHaveLength(1);
    for (const event of read) expect(fromSdkEvent(event)).toStrictEqual(envelope);
  });

  it("the package decodes Sagascope's binary-mode HTTP messages, but leaves the headers percent-encoded [ENV-38]", () => {
    const [event] = readByPackage(encodeHttpBinary(envelope));

    expect(event?.validate()).toBe(true);
    // The HTTP binding requires percent-encoding (3.1.3.2), which the package leaves to its caller. Header values are
    // also always strings.
    expect(event).toMatchObject({
      ...toSdkEvent(envelope),
      subject: "order%2042%20%E2%82%AC",
      xsmattempt: "1",
    });
  });

  it("Sagascope decodes arbitrary subjects and JSON objects that the package encodes, in binary and structured mode", () => {
    const text = fc.stringMatching(/^[!-~]{1,30}$/);
    // Excludes "%": the package does not percent-encode headers, but we percent-decode them.
    const subjects = text.map((any) => any.replaceAll("%", "x"));
    fc.assert(
      fc.property(subjects, fc.dictionary(text, receivedJson(3)), (subject, data) => {
        const sent = createEnvelope({ type: "t", subject, data });
        const event = new CloudEvent(toSdkEvent(sent));

        // Compared as text, because strict equality would treat a data key named "constructor" as the object's type.
        const expected = [encodeEnvelope(sent)];
        expect(readByUs(HTTP.structured(event)).map((read) => encodeEnvelope(read))).toEqual(
          expected,
        );
        expect(readByUs(HTTP.binary(event)).map((read) => encodeEnvelope(read))).toEqual(expected);
      }),
    );
  });

  it("Sagascope rejects a CloudEvent object with a credential-like attribute, even if the package's validation is off", () => {
    const lax = new CloudEvent({ type: "t", source: "/s", id: "1", authtoken: "hunter2" }, false);

    expect(() => fromSdkEvent(lax)).toThrow(EnvelopeCorruptError);
  });
});
