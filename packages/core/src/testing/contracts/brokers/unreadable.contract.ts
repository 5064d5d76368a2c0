import { expect, it } from "vitest";
import type { UndecodableMessage } from "../../../brokers/broker.ts";
import { encodeEnvelope } from "../../../envelope/encode-envelope.ts";
import type { RawMessage } from "../../../envelope/messages/raw-message.ts";
import { eventually } from "../../fixtures/eventually.ts";
import { type ContractBench, consume, envelopeOf, numberOf } from "./contract-bench.ts";

/** Cases for undecodable messages. */
export function unreadableCases(bench: ContractBench): void {
  it("passes an undecodable message to `onUndecodable` with a log-safe summary, then acks it [BRK-29]", async () => {
    const reported: UndecodableMessage[] = [];
    const onUndecodable = (message: UndecodableMessage) => void reported.push(message);
    const broker = bench.connect({ maxBytes: 4_000, onUndecodable });
    const topic = await bench.topic();
    await bench.putRaw(topic, Buffer.from("secret: hunter2"));
    await bench.putRaw(topic, Buffer.alloc(5_000, "x"));
    await bench.putRaw(topic, Buffer.from('{"id":"1"}'));
    await broker.publish(topic, envelopeOf("order-1", 1));
    expect((await consume(broker, topic, 1)).map(numberOf)).toEqual([1]);
    expect(await consume(broker, topic, 1, { idleMs: 0 })).toEqual([]);

    expect(reported.map(({ bytes }) => bytes).sort((a, b) => a - b)).toEqual([10, 15, 5_000]);
    expect(reported.map(({ error }) => error.name).sort()).toEqual([
      "EnvelopeCorruptError",
      "EnvelopeCorruptError",
      "EnvelopeTooLargeError",
    ]);
    expect(JSON.stringify(reported)).not.toContain("hunter2");
    reported.splice(0);
    expect(await consume(bench.connect({ onUndecodable }), topic, 1, { idleMs: 0 })).toEqual([]);
    expect(reported).toEqual([]);
  });

  it("keeps an undecodable message until `onUndecodable` succeeds [BRK-29]", async () => {
    let tries = 0;
    const broker = bench.connect({
      onUndecodable() {
        tries += 1;
        if (tries < 2) throw new Error("the store is down");
      },
    });
    const topic = await bench.topic();
    await bench.putRaw(topic, Buffer.from("not json"));
    const subscription = broker.subscribe(topic);
    const taking = subscription.take(1);
    await eventually("a second try", async () => tries === 2);
    await subscription.close();
    await taking;
    await eventually("nothing in flight", async () => broker.health().inFlight === 0);
    expect(await consume(bench.connect(), topic, 1, { idleMs: 0 })).toEqual([]);
    expect(tries).toBe(2);
  });

  it("leaves an undecodable message on the broker until a consumer that has an `onUndecodable` handler receives it [BRK-29]", async () => {
    const [unable, topic] = [bench.connect(), await bench.topic()];
    await bench.putRaw(topic, Buffer.from("<order/>"), { tenant: "acme" });
    void unable.subscribe(topic).take(1);
    await eventually("a report", async () =>
      unable.health().problem?.includes("stays with the broker"),
    );
    await unable.close();

    const kept = await new Promise<RawMessage | undefined>((resolve) => {
      void bench
        .connect({ onUndecodable: (_, raw) => resolve(raw) })
        .subscribe(topic)
        .take(1);
    });
    expect(Buffer.from(kept?.body ?? []).toString()).toBe("<order/>");
    expect(kept?.headers.tenant).toBe("acme");
    expect(kept?.rawHeaders.map(([name]) => name)).toContain("tenant");
  });

  it("decodes a structured-mode CloudEvent even if its content type is plain JSON or it has a ce_type header", async () => {
    const topic = await bench.topic();
    const bodyOf = (n: number) => Buffer.from(encodeEnvelope(envelopeOf("order-1", n)));
    await bench.putRaw(topic, bodyOf(1), { "content-type": "application/json" });
    await bench.putRaw(topic, bodyOf(2), { ce_type: "t.counted" });
    expect((await consume(bench.connect(), topic, 2)).map(numberOf)).toEqual([1, 2]);
  });

  it("decodes a third party's binary-mode CloudEvent from its headers", async () => {
    const broker = bench.connect();
    const topic = await bench.topic();
    await bench.putRaw(topic, Buffer.from('{"n":5}'), {
      ce_specversion: "1.0",
      ce_id: "b-1",
      ce_type: "t.counted",
      ce_source: "/other",
      ce_subject: "order-1",
      "content-type": "application/json",
    });
    const [delivery] = await consume(broker, topic, 1);
    expect(delivery?.envelope).toMatchObject({ id: "b-1", source: "/other", data: { n: 5 } });
  });
}
