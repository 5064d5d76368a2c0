import { encodeEnvelope } from "@sagascope/core";
import { describe, expect, it } from "vitest";
import { readEnvelopes } from "./read-envelopes.ts";

const event = (id: string, change: object = {}) => ({
  specversion: "1.0",
  id,
  type: "order.placed",
  source: "/shop",
  subject: "order-42",
  ...change,
});
const idsIn = (text: string) => readEnvelopes(text).envelopes.map(({ id }) => id);

describe("readEnvelopes", () => {
  it("preserves large integers exactly and drops empty attributes, in a single event, an array or JSON Lines", () => {
    const one = JSON.stringify(event("a", { correlationid: "", subject: null, data: "N" })).replace(
      '"N"',
      "[1234567890123456789]",
    );
    for (const text of [one, `[${one}, ${one}]`, `${one}\n${one}`]) {
      const last = readEnvelopes(text)
        .envelopes.map((envelope) => encodeEnvelope(envelope))
        .at(-1);
      expect(last).toContain('"data":[1234567890123456789]');
      expect(last).not.toContain("correlationid");
    }
  });

  it.each([
    ["one event", JSON.stringify(event("a")), ["a"]],
    ["one event on several lines", JSON.stringify(event("a"), undefined, 2), ["a"]],
    ["an array", JSON.stringify([event("a"), event("b")]), ["a", "b"]],
    ["an empty array", "[]", []],
    ["an empty file", "\n", []],
    [
      "one event per line",
      `${JSON.stringify(event("a"))}\n\n${JSON.stringify(event("b"))}\n`,
      ["a", "b"],
    ],
  ])("reads %s", (_what, text, ids) => {
    expect(idsIn(text)).toEqual(ids);
  });

  it("reports each rejected event with its index and field", () => {
    const events = [
      event("a"),
      event("b", { subject: " " }),
      event("c", { type: "done.invoke.pay" }),
      event("d", { source: undefined }),
      7,
    ];
    const { envelopes, refused } = readEnvelopes(JSON.stringify(events));
    expect(envelopes.map(({ id }) => id)).toEqual(["a"]);
    expect(refused).toMatchObject([
      { index: 1, field: "subject" },
      { index: 2, field: "type", problem: "type 'done.invoke.pay' is reserved for the engine" },
      { index: 3, field: "source" },
      { index: 4, problem: "envelope must be a JSON object" },
    ]);
  });

  it("names the line that is not JSON", () => {
    const { refused } = readEnvelopes(`${JSON.stringify(event("a"))}\n{"specversion"`);
    expect(refused).toMatchObject([{ index: 1, problem: expect.stringContaining("is not JSON") }]);
  });

  it.each(["\n", "\r\n"])(
    "numbers lines from 1, including blank lines, with the line ending %j",
    (end) => {
      const good = JSON.stringify(event("a"));
      expect(readEnvelopes([good, "", "{,}"].join(end)).refused).toMatchObject([{ line: 3 }]);
      expect(readEnvelopes(["{,}", good].join(end)).refused).toMatchObject([{ line: 1 }]);
    },
  );

  it.each(["\n", "\r\n", "\r"])(
    "names the place of a stray character at any line of an indented file, whose lines end with %j",
    (end) => {
      const lines = JSON.stringify([event("a"), event("b")], undefined, 2).split("\n");
      for (const [at, line] of lines.entries()) {
        const text = [...lines.slice(0, at), `${line}?`, ...lines.slice(at + 1)].join(end);
        expect(readEnvelopes(text)).toEqual({
          envelopes: [],
          refused: [],
          syntaxErrorAt: `line ${at + 1}, column ${line.length + 1}`,
        });
      }
    },
  );

  it.each([
    ["a comma after the last event", "[\n#,\n#,\n]\n", "line 4, column 1"],
    ["a missing comma", "[\n#\n#\n]\n", "line 3, column 1"],
    ["a missing closing bracket", "[\n#,\n#\n", "line 4, column 1"],
    ["a missing closing bracket and a long first line", "[#,\n#", "line 2"],
  ])("blames no event of a list for %s", (_name, layout, place) => {
    const { refused, syntaxErrorAt } = readEnvelopes(
      layout.replaceAll("#", JSON.stringify(event("a"))),
    );
    expect(refused).toEqual([]);
    expect(syntaxErrorAt).toContain(place);
  });

  it("rejects an array element that exceeds the size limit", () => {
    const { refused } = readEnvelopes(
      JSON.stringify([event("a", { data: "x".repeat(1_048_576) })]),
    );
    expect(refused).toMatchObject([{ index: 0, problem: expect.stringContaining("the limit is") }]);
  });

  it("reports a non-JSON file as a syntax error at its start", () => {
    expect(readEnvelopes("hello")).toMatchObject({
      envelopes: [],
      syntaxErrorAt: "line 1, column 1",
    });
  });
});
