import { describe, expect, it } from "vitest";
import { pairWithTwins } from "../../../packages/core/src/intake/pair-copies.ts";
import {
  commitOf,
  letterOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract of `ImportedLetterStore`. */
export function importedLettersContract(options: EngineContractOptions): void {
  describe("imported dead letters", () => {
    const bench = contractBench(options);
    const store = () => bench().stores.commands.imported;
    const write = (id: string, fields: Parameters<typeof letterOf>[1] = {}) =>
      bench().stores.lanes.commit([
        commitOf("o-1", [], { deadLetters: [letterOf(id, { source: "external", ...fields })] }),
      ]);
    const request = (letterId: string) =>
      bench().under.requestCommand({
        project: "contract",
        kind: "replay",
        target: { letterId },
        dryRun: false,
        actor: "ada",
        reason: "fixed",
      });
    const page = { source: "order", afterId: "", limit: 10 };
    const ids = (letters: readonly { readonly id: string }[]) => letters.map(({ id }) => id);

    it("get a message key only once, and are found by that key within their project", async () => {
      await write("l-1", { messageKey: "a" });
      await write("l-2");
      await write("l-3", { messageKey: "a", project: "another" });
      expect(ids(await store().listWithoutMessageKey(page))).toEqual(["l-2"]);
      await store().setMessageKeys([
        ["l-1", "b"],
        ["l-2", "a"],
      ]);
      expect(ids(await store().listByMessageKeys(["a"]))).toEqual(["l-1", "l-2"]);
      expect(ids(await store().listOpen({ ...page, afterId: "l-1" }))).toEqual(["l-2"]);
    });

    it("pair each original with at most one copy of the same message, even when imports repeat or run concurrently", async () => {
      const twin = (isCopy: boolean) => ({ content: "c", isCopy, isCertain: true });
      for (const id of ["l-1", "l-2", "l-3"])
        await write(id, { messageKey: "c", twin: twin(true) });
      const pair = (...originals: string[]) =>
        pairWithTwins(
          { name: "order", store: store() },
          originals.map((id) => letterOf(id, { twin: twin(false) })),
        );
      expect([await pair("o-1"), await pair("o-1")]).toEqual([[], []]);
      const unpaired = await Promise.all([pair("o-2", "o-3"), pair("o-4")]);
      expect(unpaired.flat()).toHaveLength(1);
    });

    it("have their stored message replaced only by one that was encrypted for the same dead letter id", async () => {
      const workKey = "import:a";
      const sealed = async () => [
        ...((await store().listByWorkKeys("order", [workKey]))[0]?.sealed ?? []),
      ];
      await write("l-1", { workKey, sealed: Buffer.from([1]) });
      await write("l-2", { workKey, sealed: Buffer.from([2]) });
      expect(await sealed()).toEqual([1]);
      await write("l-1", { workKey, sealed: Buffer.from([3]) });
      expect(await sealed()).toEqual([3]);
    });

    it("let only one command at a time reserve their message, until that command finishes", async () => {
      const { commands } = bench().stores;
      const both = [await request("l-1"), await request("l-2")];
      await commands.claimCommands(bench().shards, 10);
      const reserved = await Promise.all(both.map((id) => store().reserveMessage(id, "a")));
      expect(reserved.toSorted()).toEqual([false, true]);
      const [holder = "", other = ""] = reserved[0] ? both : both.toReversed();
      expect(await store().reserveMessage(holder, "a")).toBe(true);
      await commands.finishCommand(holder, "done", {});
      expect(await store().reserveMessage(holder, "a")).toBe(false);
      expect(await store().reserveMessage(other, "a")).toBe(true);
    });

    it("are not closed automatically if they have failed again or have a pending operator command", async () => {
      for (const id of ["l-1", "l-2", "l-2", "l-3"]) await write(id);
      await request("l-3");
      const audit = {
        actor: "sagascope",
        action: "resolve",
        target: "",
        outcome: "closed",
        detail: {},
      };
      await store().close(
        ["l-1", "l-2", "l-3"].map((letterId) => ({
          letterId,
          occurrences: 1,
          resolution: "closed",
          audit,
        })),
      );
      expect(ids(await store().listOpen(page))).toEqual(["l-2", "l-3"]);
    });
  });
}
