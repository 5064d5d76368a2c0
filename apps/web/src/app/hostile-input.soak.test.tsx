// @soak: an imported file sets the size or the seed of these tests.
// @vitest-environment node
import type { Envelope } from "@sagascope/core";
import { HttpEventRefusedError, isReservedEventName } from "@sagascope/core/internal";
import type { HostileKind } from "@sagascope/core/internal/testing";
import { describe, expect, it, vi } from "vitest";
import { EnvelopeDock } from "@/features/conversation/components/envelope-dock.tsx";
import { LetterPage } from "@/features/dead-letters/letter-page.tsx";
import { IngestRefusedError } from "@/server/ingest/errors.ts";
import {
  dispatchHostile,
  HOSTILE_COUNT,
  type HostileAnswer,
  ingestHostileRequests,
} from "@/server/testing/hostile-flow.ts";
import { readEnvelope, readLetter } from "@/server/testing/hostile-reads.ts";
import { findInjectionRisks, renderStaticHtml } from "@/trpc/testing/render-static-html.tsx";

vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/dead-letters",
  useSearchParams: () => new URLSearchParams(),
}));

const ADMIN = {
  role: "admin",
  permissions: ["view", "replay", "resolve", "dryRun", "unseal", "administer"],
};
const MESSAGE_CHARS_MAX = 2_000; // an error must not echo a huge request body

/** The allowed HTTP statuses for each kind of request. Every listed status must occur at least once. */
const STATUSES: Readonly<Record<HostileKind, readonly number[]>> = {
  structured: [202, 400],
  binary: [202, 400],
  batch: [202, 400],
  "overlong batch": [413],
  oversized: [413],
  "oversized batch": [413],
  compressed: [415],
  mistyped: [415],
};

/** The allowed outcomes of an accepted envelope. */
const ALLOWED_OUTCOMES =
  /^(processed|duplicate|dead_lettered:(corrupt|max_attempts|unknown_event|idempotency_mismatch))$/;

describe("thousands of hostile requests", () => {
  it("are each either refused with a status, a message and the invalid field, or processed and rendered as plain text [SEC-01]", {
    timeout: 7_200_000,
  }, async () => {
    const statuses = new Map<HostileKind, Set<number>>();
    const ends = new Map<string, number>();
    const counts = { asked: 0, taken: 0 };
    const envelopePages = createPageCheck();
    const letterPages = createPageCheck();
    for await (const answers of ingestHostileRequests()) {
      for (const answer of answers) {
        const { kind } = answer.request;
        statuses.set(kind, (statuses.get(kind) ?? new Set()).add(statusOf(answer)));
      }
      const taken = answers.flatMap((answer) => answer.taken);
      expect(taken.filter(({ type }) => isReservedEventName(type))).toEqual([]);
      const { ordered, waiting, letters } = await dispatchHostile(taken);
      expect({ dispatched: ordered.length, waiting }).toEqual({
        dispatched: taken.length,
        waiting: [],
      });
      for (const [, end] of ordered) ends.set(end, (ends.get(end) ?? 0) + 1);
      for (const envelope of taken) {
        envelopePages.check(await renderEnvelope(envelope, envelopePages.counts.shown), envelope);
      }
      for (const letter of letters) letterPages.check(await renderLetter(letter), letter);
      counts.asked += answers.length;
      counts.taken += taken.length;
    }
    expect(counts.asked).toBe(HOSTILE_COUNT);
    const found = Object.fromEntries([...statuses].map(([kind, set]) => [kind, [...set].sort()]));
    expect(found).toEqual(STATUSES);
    expect([...ends.keys()].filter((end) => !ALLOWED_OUTCOMES.test(end))).toEqual([]);
    // Every path must be exercised often: a generator that only produced invalid requests would prove little.
    expect(counts.taken).toBeGreaterThan(HOSTILE_COUNT / 10);
    expect(ends.get("processed")).toBeGreaterThan(HOSTILE_COUNT / 50);
    expect(ends.get("dead_lettered:max_attempts")).toBeGreaterThan(HOSTILE_COUNT / 200);
    expect(letterPages.counts.shown).toBeGreaterThan(HOSTILE_COUNT / 20);
    // Injected markup must appear on the pages as text, not be left out.
    for (const { shown, withMarkup } of [envelopePages.counts, letterPages.counts]) {
      expect(withMarkup).toBeGreaterThan(shown / 10);
    }
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
    expect(Object.keys(Object.prototype)).toEqual([]);
  });
});

/** @throws if the request was neither accepted nor clearly refused */
function statusOf({ request, taken, error }: HostileAnswer): number {
  if (error === undefined) {
    if (taken.length === 0 && request.kind !== "batch") throw new Error("taken without an event");
    return 202;
  }
  const isOurs = error instanceof HttpEventRefusedError || error instanceof IngestRefusedError;
  const { length } = isOurs ? error.message : "";
  if (!isOurs || length === 0 || length > MESSAGE_CHARS_MAX || error.field === undefined) {
    throw new Error(`request ${request.index} (${request.kind})`, { cause: error });
  }
  return error.status;
}

function createPageCheck() {
  const counts = { shown: 0, withMarkup: 0 };
  return {
    counts,
    check(html: string, input: unknown): void {
      expect(html).not.toMatch(/Loading the (envelope|dead letter)/);
      expect(findInjectionRisks(html), JSON.stringify(input).slice(0, 2_000)).toEqual([]);
      counts.shown += 1;
      if (html.includes("__pwned")) counts.withMarkup += 1;
    },
  };
}

async function renderEnvelope(envelope: Envelope, position: number): Promise<string> {
  const view = await readEnvelope(envelope, position);
  const { id, correlationId } = view;
  return renderStaticHtml(
    <EnvelopeDock id={id} correlationId={correlationId} activity={[]} />,
    (cache, trpc) =>
      cache.setQueryData(
        trpc.envelopes.get.queryKey({ id, correlationId: correlationId }),
        view as never,
      ),
  );
}

async function renderLetter(state: Parameters<typeof readLetter>[0]): Promise<string> {
  const letter = await readLetter(state);
  return renderStaticHtml(<LetterPage id={letter.id} renderChart={() => null} />, (cache, trpc) => {
    cache.setQueryData(trpc.deadLetters.get.queryKey({ id: letter.id }), letter as never);
    cache.setQueryData(trpc.session.me.queryKey(), ADMIN as never);
  });
}
