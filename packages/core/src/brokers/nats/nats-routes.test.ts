import { describe, expect, it } from "vitest";
import { routeOf, type StreamRouting } from "./nats-routes.ts";

const ORDERS: StreamRouting = { name: "ORDERS", subjects: ["orders.>"] };

/** The copies of a message on `orders.eu.placed`, as `STREAM subject`. */
const copiesIn = (...streams: readonly StreamRouting[]) =>
  routeOf(streams, "ORDERS", "orders.eu.placed").copies.map(
    ({ stream, subject }) => `${stream} ${subject ?? "?"}`,
  );

describe("the route of a NATS message", () => {
  it("follows sources and mirrors whose filters match, but not a namesake in another domain", () => {
    expect(
      copiesIn(
        ORDERS,
        { name: "EU", sources: [{ name: "ORDERS", filter_subject: "orders.eu.*" }] },
        { name: "US", sources: [{ name: "ORDERS", filter_subject: "orders.us.*" }] },
        { name: "BACKUP", mirror: { name: "EU" } },
        { name: "HUB", mirror: { name: "ORDERS", external: { api: "$JS.hub.API" } } },
      ),
    ).toEqual(["ORDERS", "EU", "BACKUP"].map((stream) => `${stream} orders.eu.placed`));
  });

  it.each([
    [{ dest: "in.>" }, "in.orders.eu.placed"],
    [{ src: "orders.*.>", dest: "$1.>" }, "eu.placed"],
    [{ src: "orders.*.*", dest: "{{wildcard(2)}}.{{ Wildcard(1) }}" }, "placed.eu"],
    [{ src: "orders.us.*", dest: "us.$1" }, "orders.eu.placed"],
    [{ src: "orders.*.*", dest: "orders.{{partition(3,1)}}" }, "?"],
  ])("applies a stream's transform %j", (subject_transform, subject) => {
    expect(copiesIn({ ...ORDERS, subject_transform })).toEqual([`ORDERS ${subject}`]);
  });

  it("applies a source's matching transform before the stream's own, and takes nothing if none matches", () => {
    const us = { src: "orders.us.*", dest: "us.$1" };
    const eu = { src: "orders.eu.*", dest: "eu.$1" };
    expect(
      copiesIn(
        ORDERS,
        {
          name: "ALL",
          sources: [{ name: "ORDERS", subject_transforms: [us, eu] }],
          subject_transform: { dest: "all.>" },
        },
        { name: "US", mirror: { name: "ORDERS", subject_transforms: [us] } },
      ),
    ).toEqual(["ORDERS orders.eu.placed", "ALL all.eu.placed"]);
  });

  it("follows a republished message, to every stream if its subject is unknown", () => {
    const others = ["out", "other"].map((name) => ({ name, subjects: [`${name}.>`] }));
    const republishing = (dest: string) => ({ ...ORDERS, republish: { src: "orders.*.*", dest } });
    expect(copiesIn(republishing("out.$2"), ...others).slice(1)).toEqual(["out out.placed"]);
    expect(copiesIn(republishing("out.{{left(1,1)}}"), ...others).slice(1)).toEqual([
      "out ?",
      "other ?",
    ]);
  });

  it("ends if streams source each other", () => {
    const back = { ...ORDERS, sources: [{ name: "COPY" }] };
    const copy = { name: "COPY", sources: [{ name: "ORDERS" }] };
    expect(copiesIn(back, copy)).toHaveLength(2);
    expect(copiesIn(back, { ...copy, subject_transform: { dest: "x.>" } })).toHaveLength(1_000);
  });
});
