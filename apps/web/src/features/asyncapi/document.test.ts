import { describe, expect, it } from "vitest";
import {
  changesOf,
  defaultMessage,
  describePublication,
  findMessages,
  type Message,
  mostSevereChangeClass,
  type Traffic,
  trafficOf,
} from "./document.ts";

const MESSAGE: Message = {
  key: "publish.payment.captured",
  direction: "sends",
  type: "payment.captured",
  title: "payment.captured",
  summary: "",
  channel: "outbound",
  topic: "events",
  contentType: "application/cloudevents+json",
  parties: [],
  dataSchema: undefined,
  declaredBy: undefined,
  addresses: [],
  keys: [],
  replies: [],
  copied: [],
  bindings: {},
  examples: [],
  plainJson: undefined,
  event: undefined,
  publishedAt: [],
  data: {
    origin: "named",
    isEnvelope: true,
    isCut: false,
    fields: [
      { path: "data.total", name: "total", depth: 0, type: "any", isRequired: false, meaning: "" },
      {
        path: "data.total.cents",
        name: "cents",
        depth: 1,
        type: "any",
        isRequired: false,
        meaning: "",
      },
    ],
  },
};
const type = (fields: object) => ({
  direction: "sends" as const,
  topic: "events",
  type: "payment.captured",
  count: 1,
  subjects: 1,
  lastAt: new Date(0),
  trend: [],
  example: { value: null, masked: 0 },
  ...fields,
});
const trafficFrom = (types: Traffic["types"]): Traffic => ({
  since: new Date(0),
  until: new Date(60_000),
  isCut: false,
  types,
  starts: [],
  letters: [],
});

describe("trafficOf", () => {
  it("returns the traffic entry whose type, topic and direction match the message", () => {
    const others = [type({ direction: "receives" }), type({ topic: "money" }), type({ type: "x" })];
    expect(trafficOf(MESSAGE, trafficFrom(others))).toBeUndefined();
    expect(trafficOf(MESSAGE, trafficFrom([...others, type({ count: 7 })]))).toMatchObject({
      count: 7,
    });
  });
});

describe("defaultMessage", () => {
  const silent: Message = { ...MESSAGE, key: "publish.payment.declined", type: "payment.declined" };

  it("picks the first message with traffic, or else the first message", () => {
    const messages = [silent, MESSAGE];
    expect(defaultMessage(messages, undefined)).toBe(silent);
    expect(defaultMessage(messages, trafficFrom([]))).toBe(silent);
    expect(defaultMessage(messages, trafficFrom([type({})]))).toBe(MESSAGE);
    expect(defaultMessage([], trafficFrom([]))).toBeUndefined();
  });
});

describe("changesOf", () => {
  const change = (fields: object) => ({
    class: "breaking" as const,
    about: "payment.captured",
    direction: "sends" as const,
    path: "data.total",
    what: "is gone",
    before: undefined,
    after: undefined,
    ...fields,
  });
  const changes = {
    since: undefined,
    counts: { breaking: 1, unclear: 0, compatible: 2 },
    isCut: false,
    changes: [
      change({}),
      change({ path: "data.note", class: "compatible" }),
      change({ direction: "receives", class: "compatible" }),
    ],
  };

  it("returns the schema changes for the message's type and direction, limited to one field if given", () => {
    expect(changesOf(MESSAGE, changes)).toHaveLength(2);
    expect(changesOf(MESSAGE, changes, "data.note")).toHaveLength(1);
    expect(changesOf(MESSAGE, undefined)).toEqual([]);
  });

  it("mostSevereChangeClass returns the most severe class of the changes, such as breaking over compatible", () => {
    expect(mostSevereChangeClass(changesOf(MESSAGE, changes))).toBe("breaking");
    expect(mostSevereChangeClass(changesOf(MESSAGE, changes, "data.note"))).toBe("compatible");
    expect(mostSevereChangeClass([])).toBeUndefined();
  });
});

describe("findMessages", () => {
  it("searches type, event and topic, ignoring case", () => {
    const pay: Message = {
      ...MESSAGE,
      key: "c",
      type: "shop.pay",
      title: "shop.pay",
      event: "PAY",
      topic: "commands",
    };
    const keysOf = (text: string) => findMessages([MESSAGE, pay], text).map(({ key }) => key);
    expect(keysOf(" ")).toHaveLength(2);
    expect(keysOf("CAPTURED")).toEqual([MESSAGE.key]);
    expect(keysOf("pay")).toHaveLength(2);
    expect(keysOf("command")).toEqual(["c"]);
    expect(keysOf("never")).toEqual([]);
  });
});

describe("describePublication", () => {
  it.each([
    ["done.invoke.charge", "on done.charge in paying"],
    ["error.platform.charge", "on error.charge in paying"],
    ["after.5000", "after 5 s in paying"],
    ["", "automatically in paying"],
    ["PAY", "on PAY in paying"],
  ])("describes a publication triggered by the event %j as %j", (event, words) => {
    expect(describePublication({ from: "paying", event })).toBe(words);
  });
});
