import { describe, expect, it } from "vitest";
import { encodeSkeleton } from "@/lib/conversation-skeleton.ts";
import { createSkeletonReader } from "./skeleton-reader.ts";

/** A fake server that serves envelopes by sequence number, two per page. */
function serverWith(...seqs: number[]) {
  const asked: string[] = [];
  const kept = [...seqs];
  const fetchPage = async (after: string) => {
    asked.push(after);
    const rest = kept.filter((seq) => seq > Number(after)).sort((a, b) => a - b);
    const rows = rest.slice(0, 2).map((seq) => ({
      seq: String(seq),
      id: `e${seq}`,
      type: "t",
      source: "/s",
      topic: "events",
      machineId: null,
      machineVersion: null,
      service: null,
      causationId: null,
      atMs: seq,
    }));
    return encodeSkeleton(rows, rest.length > 2);
  };
  return { kept, asked, reader: createSkeletonReader(fetchPage) };
}
const idsOf = async (pages: Promise<readonly { readonly ids: readonly string[] }[]>) =>
  (await pages).flatMap(({ ids }) => ids);

describe("createSkeletonReader", () => {
  it("reads pages until there are no more", async () => {
    const { reader, asked } = serverWith(1, 2, 3, 4, 5);
    expect(await idsOf(reader.read())).toEqual(["e1", "e2", "e3", "e4", "e5"]);
    expect(asked).toEqual(["0", "2", "4"]);
  });

  it("fetches only new envelopes, and nothing if it already has all of them", async () => {
    const { reader, asked, kept } = serverWith(1, 2);
    await reader.read();
    kept.push(3);
    expect(await idsOf(reader.read(3))).toEqual(["e1", "e2", "e3"]);
    expect(await idsOf(reader.read(3))).toEqual(["e1", "e2", "e3"]);
    expect(asked).toEqual(["0", "2"]);
  });

  it("rereads from the start when an envelope with a lower sequence number commits late", async () => {
    const { reader, kept } = serverWith(1, 3);
    await reader.read();
    kept.push(2);
    expect(await idsOf(reader.read(3))).toEqual(["e1", "e2", "e3"]);
  });

  it("returns the same array while nothing changes, to avoid redrawing", async () => {
    const { reader } = serverWith(1, 2);
    expect(await reader.read(2)).toBe(await reader.read(2));
  });

  it("recovers after a failed read", async () => {
    let isDown = true;
    const { reader: up } = serverWith(1);
    const page = (await up.read())[0];
    const reader = createSkeletonReader(async () => {
      if (isDown || !page) throw new Error("down");
      return page;
    });
    await expect(reader.read()).rejects.toThrow("down");
    isDown = false;
    expect(await idsOf(reader.read())).toEqual(["e1"]);
  });

  it("fetches once for two concurrent reads", async () => {
    const { reader, asked } = serverWith(1, 2);
    await Promise.all([reader.read(2), reader.read(2)]);
    expect(asked).toEqual(["0"]);
  });
});
