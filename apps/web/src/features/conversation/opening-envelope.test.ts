import { expect, it } from "vitest";
import { encodeSkeleton } from "@/lib/conversation-skeleton.ts";
import { openingEnvelopeOf } from "./opening-envelope.ts";

const PAGES = [["a", "b"], ["c", "d"], []].map((ids) => ({ ...encodeSkeleton([], false), ids }));

it.each([
  ["no envelope if nothing has failed", [], undefined],
  ["its oldest failure", ["b", "c"], "b"],
  ["a failure whose envelope is still recorded", [null, "expired", "c"], "c"],
])("a conversation opens on %s", (_name, failed, expected) => {
  const letters = failed.map((envelopeId) => ({ envelopeId }));
  expect(openingEnvelopeOf(PAGES, letters)).toBe(expected);
});
