import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseExact, parseTagged, stringifyTagged } from "../kernel/json-text.ts";
import { eventWithData, jsonSamples } from "../testing/fixtures/inputs/json-samples.ts";
import { sized } from "../testing/fixtures/soak.ts";
import { fromSdkEvent } from "./cloudevents-sdk.ts";
import { replaceEnvelope, withAttempt } from "./create-envelope.ts";
import { decodeEnvelope } from "./decode-envelope.ts";
import { encodeEnvelope } from "./encode-envelope.ts";
import { decodeHttpEvents } from "./http/decode-http-events.ts";
import { encodeHttpBinary, encodeHttpStructured } from "./http/encode-http-events.ts";
import { envelopeOfMessage, messageOf } from "./messages/envelope-message.ts";
import { readEnvelope } from "./read-envelope.ts";

const read = (attributes: object) => readEnvelope(eventWithData("null", attributes));

describe("the data of a received event", () => {
  it("survives HTTP and broker message encoding unchanged, and reaches user code without rounded numbers", () => {
    fc.assert(
      fc.property(jsonSamples, ({ text, value }) => {
        const sent = withAttempt(readEnvelope(eventWithData(text)), 1);
        const message = messageOf({ topic: "t", envelope: encodeEnvelope(sent), attempt: 1 });
        const requests = [
          encodeHttpBinary(sent),
          encodeHttpStructured(sent),
          {
            headers: { "content-type": "application/cloudevents-batch+json" },
            body: Buffer.from(`[${encodeEnvelope(sent)},${encodeEnvelope(sent)}]`),
          },
        ];
        const received = [envelopeOfMessage(message), ...requests.flatMap(decodeHttpEvents)];
        expect(received).toHaveLength(5);
        for (const envelope of received) {
          expect(encodeEnvelope(envelope)).toContain(`"data":${text},`);
          expect(JSON.stringify(envelope.data)).toBe(JSON.stringify(value));
        }
        expect(message.text()).toBe(text);
        expect(JSON.stringify(message.json())).toBe(JSON.stringify(value));
      }),
      { numRuns: sized(150, 2_000) },
    );
  });

  it.each([
    ["9007199254740991", 9007199254740991],
    ["9007199254740992", "9007199254740992"],
    ["-9223372036854775808", "-9223372036854775808"],
    ["1234567890123456789.0", "1234567890123456789.0"],
    ["1.234567890123456789E+18", "1.234567890123456789E+18"],
    ["6.02e+23", 6.02e23],
    ["0.10000000000000001", 0.1],
  ])(
    "gives user code the JSON number %s as %j, and keeps the original digits for display",
    (text, value) => {
      expect(parseExact(text)).toBe(value);
      expect(stringifyTagged(parseTagged(`[${text}]`))).toBe(`[${text}]`);
    },
  );

  it("is encoded with its new value, not the received text, after replaceEnvelope changes it", () => {
    expect(
      encodeEnvelope(replaceEnvelope(readEnvelope(eventWithData("1.0")), { data: 2 })),
    ).toContain('"data":2}');
  });

  it("is re-encoded without a deeply nested value that a duplicate JSON key overrides", () => {
    const data = `{"a":${"[".repeat(2_000)}${"]".repeat(2_000)},"a":1}`;
    expect(encodeEnvelope(readEnvelope(eventWithData(data)))).toContain('"data":{"a":1}');
  });
});

describe("the attributes of a received event", () => {
  it.each([
    { region: null },
    { correlationid: "", causationid: "" },
    { traceparent: "", tracestate: "" },
    { traceparent: `00-${"0".repeat(32)}-${"0".repeat(16)}-00` },
  ])(
    "are treated as unset when they are null, empty or an all-zero traceparent: %j",
    (attributes) => {
      const text = eventWithData("null", attributes);
      expect(read(attributes)).toEqual(read({}));
      expect(fromSdkEvent(JSON.parse(text))).toEqual(read({}));
      expect(envelopeOfMessage({ headers: {}, payload: Buffer.from(text) })).toEqual(read({}));
    },
  );

  it.each(["iodebeziumtxtotalorder", "methodName"])(
    "may include an extension named %s, although decodeEnvelope rejects that name",
    (name) => {
      const text = encodeEnvelope(withAttempt(read({ [name]: "x" }), 1));
      expect(JSON.parse(text)[name]).toBe("x");
      expect(() => decodeEnvelope(text)).toThrow("1 to 20");
    },
  );

  it("are not overwritten by an extension whose name differs only in case", () => {
    expect(decodeHttpEvents(encodeHttpBinary(read({ Subject: "other", Data: "x" })))).toEqual([
      read({}),
    ]);
  });

  it("get the content type application/octet-stream when data_base64 comes without one", () => {
    expect(JSON.parse(encodeEnvelope(read({ data_base64: "AP8Q" })))).toMatchObject({
      data_base64: "AP8Q",
      datacontenttype: "application/octet-stream",
    });
    expect(() => read({ data_base64: "AP8Q", datacontenttype: "application/json" })).toThrow(
      "not JSON",
    );
  });

  it("may be sent in HTTP headers as UTF-8 without percent-encoding", () => {
    const { headers, body } = encodeHttpBinary(read({}));
    const raw = { ...headers, "ce-subject": Buffer.from("заказ-8").toString("latin1") };
    expect(decodeHttpEvents({ headers: raw, body })[0]?.subject).toBe("заказ-8");
  });
});
