import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { REASON_TEXTS } from "../../packages/core/src/dead-letters/reasons.ts";
import { fromRoot } from "../steps/paths.mjs";

const FILE = fromRoot("docs/reference/errors.md");
const PAGE = readFileSync(FILE, "utf8");
const GENERATED = /(?<=<!-- Generated .* -->\n\n)[\s\S]*?(?=^## )/m;

/**
 * What the page adds to the texts that the console and the CLI show.
 *
 * @type {Record<keyof typeof REASON_TEXTS, string>}
 */
const GUIDANCE = {
  max_attempts: "Read the last error, fix its cause, then replay.",
  unknown_event:
    'Add a [route](project.md), deploy, then replay. To drop such events instead, set `onUnknown: "ignore"` on the topic.',
  corrupt:
    "If the schema is too strict, change it and replay. If the data is wrong, [edit and replay](../how-to/handle-an-incident.md#edit-and-replay). If the message is not an event at all, fix its producer and resolve the dead letter.",
  no_instance:
    "Check the event's subject. If the event only came too early, start the instance, then replay.",
  early_event:
    "See [how to rewind](../how-to/manage-instances.md#rewind). To avoid these, [defer the event](../how-to/choreography.md#handle-events-that-arrive-early-late-or-never).",
  foreign_subject: "See [Send events](../how-to/use-several-databases.md#send-events).",
  idempotency_mismatch:
    "The first event was processed, and this one was not. If you need both, have the producer send this one with a new id, or a new key if you set `dedupKey`. Then resolve the dead letter.",
  causation_depth:
    "Machines are probably answering each other's events in a cycle. [Trace the conversation](../how-to/find-instances.md#trace-a-conversation) and break the cycle, then resolve the dead letter.",
  missing_machine:
    "This release creates no dead letters with this reason. If you have one, deploy a project that has the machine, then replay.",
  missed_runs: "See [recurring schedules](../how-to/schedule-events.md#recurring-schedules).",
  possible_duplicate:
    "To avoid these, set a message id or [`idFrom`](../how-to/use-existing-queues.md#plain-json).",
  imported:
    "Fix that service, then [replay the message](../how-to/dead-letter-sources.md#replay) to its broker.",
  instance_done:
    "If the instance should not have ended, [rewind it](../how-to/manage-instances.md#rewind) and replay.",
  start_conflict:
    "A replay starts nothing. If the starts differ only in a field such as a timestamp, see [second starts](../how-to/use-the-client.md#second-starts).",
  too_late:
    "See [the point of no return](../how-to/handle-saga-failures.md#the-point-of-no-return).",
  unused_event:
    "After a [rewind](../how-to/manage-instances.md#rewind), you can replay the event instead.",
  unknown_outcome:
    "If the call took effect and the step has a compensation, replay to undo it. See the [answers](ledger.md#answers), and [how to settle an unknown outcome](../how-to/repair-a-saga.md#outcome-unknown).",
  unstorable_result: "See [how to skip a call](../how-to/manage-instances.md#skip).",
  dead_letter_state:
    "See [how to resume an instance](../how-to/manage-instances.md#resume), or [how to repair a failed compensation](../how-to/repair-a-saga.md#failed).",
  paused:
    "If the step took effect although it failed, [skip the call](../how-to/manage-instances.md#skip) and supply its result. At or after a pivot, cancelling may not compensate. See [how to repair a paused saga](../how-to/repair-a-saga.md#stuck).",
};

/** The ways in which the source declares a code: in an error class, on a plain error, as a fallback, and in the client API. */
const CODE =
  /(?:readonly code(?:: string)? = |Error\(message\), \{ code: |SagascopeError \? \w+\.code : |refuse\(\s*\d+,\s*|body = \{ code: )"([A-Z_]+)"/g;

it("docs/reference/errors.md explains every dead-letter reason (to update it, run this test with -u)", async () => {
  const reasons = Object.keys(REASON_TEXTS).toSorted();
  expect(Object.keys(GUIDANCE).toSorted()).toEqual(reasons);
  expect(PAGE).toMatch(GENERATED);
  const sections = reasons.map(reasonSection).join("");
  await expect(PAGE.replace(GENERATED, () => sections)).toMatchFileSnapshot(FILE);
});

it("docs/reference/errors.md has one entry for each error code in the source", () => {
  const declared = ["packages/core/src", "apps/worker/src", "apps/web/src", "prisma/src"]
    .flatMap((folder) =>
      readdirSync(fromRoot(folder), { recursive: true })
        .filter((file) => file.endsWith(".ts") && !/\.test\.|fixtures/.test(file))
        .map((file) => readFileSync(fromRoot(folder, file), "utf8")),
    )
    .flatMap((source) => [...source.matchAll(CODE)].map(([, code]) => code));
  const documented = [...PAGE.matchAll(/^\| (`.+?`) \| .+ \| .+ \|$/gm)].flatMap(([, codes]) =>
    codes.match(/[A-Z_]+/g),
  );
  expect(documented.toSorted()).toEqual([...new Set(declared)].toSorted());
});

/** @param {keyof typeof REASON_TEXTS} reason */
function reasonSection(reason) {
  const { label, advice, replay, resolving } = REASON_TEXTS[reason];
  const paragraphs = [
    `### \`${reason}\``,
    `${sentences(label, advice?.action)} ${GUIDANCE[reason]}`,
    sentences(replay, resolving && `resolving ${resolving.warning}`),
  ];
  return `${paragraphs.filter(Boolean).join("\n\n")}\n\n`;
}

/** @param {(string | null | undefined)[]} clauses */
function sentences(...clauses) {
  return clauses
    .filter(Boolean)
    .map((clause) => `${clause[0].toUpperCase()}${clause.slice(1)}.`)
    .join(" ");
}
