import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { REASON_TEXTS } from "../../packages/core/src/dead-letters/reasons.ts";
import { fromRoot } from "../steps/paths.mjs";

const FILE = fromRoot("docs/reference/errors.md");
const PAGE = readFileSync(FILE, "utf8");
const GENERATED = /(?<=<!-- Generated .* -->\n\n)[\s\S]*?(?=^## )/m;

/**
 * What follows each reason's label. The console and the CLI show the full advice with the dead letter.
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
    "Check the event's subject. If its start is only delayed, start the instance, then replay.",
  early_event:
    "Releases before 0.12 wrote this reason. Treat it like [`unused_event`](#unused_event).",
  foreign_subject:
    "Correct the producer's [key or partitioner](../how-to/use-several-databases.md#send-events), then replay.",
  idempotency_mismatch:
    "The first event was processed, and this one was not. If you need both, have the producer send this one with a new id, or a new key if you set `dedupKey`. Then resolve the dead letter.",
  causation_depth:
    "Machines are probably answering each other's events in a cycle. [Trace the conversation](../how-to/repair-a-saga.md#trace-a-conversation) and break the cycle, then resolve the dead letter.",
  missing_machine: "Deploy a project that has the machine, then replay.",
  missed_runs:
    "Replay to start them, or resolve if a later run has done their work. To decide in advance, set the schedule's [`missed`](../how-to/use-the-client.md#recurring-schedules).",
  possible_duplicate:
    "Resolve it if the producer sent it once, and replay it if twice. To avoid these, set a message id or [`idFrom`](../how-to/use-a-broker.md#plain-json).",
  imported:
    "Fix that service, then [replay the message](../how-to/dead-letter-sources.md#replay) to its broker.",
  instance_done:
    "Releases before 0.12 wrote this reason. Treat it like [`unused_event`](#unused_event).",
  start_conflict:
    "If it is a new request, send it again under another subject. See [second starts](../how-to/use-the-client.md#second-starts).",
  too_late:
    "A saga had completed or passed its [point of no return](../how-to/handle-saga-failures.md#the-point-of-no-return), or an instance that is not a saga had ended. Handle the request another way, for example as a return.",
  unused_event:
    "It came [late, or far too early](project.md#early-late-and-repeated-events). If the instance can still reach a state that takes it, replay it in that state. Otherwise handle it manually, for example by refunding a payment, before you resolve it. If the instance should not have moved on, [rewind it](../how-to/repair-a-saga.md#other-actions) and replay.",
  unknown_outcome:
    "Check the downstream service first. A replay runs the step's compensation, and does not retry the call. Otherwise, and always for a [machine's call](late-answers.md#a-machines-abandoned-call), resolve it with an [answer](ledger.md#answers). See [how to settle an unknown outcome](../how-to/repair-a-saga.md#outcome-unknown).",
  unstorable_result:
    "[Skip the call](../how-to/repair-a-saga.md#other-causes) and supply its result. A replay calls the service again with the same key.",
  dead_letter_state:
    "Fix the cause, then [resume the instance](../how-to/repair-a-saga.md#a-paused-step), or [repair its failed compensation](../how-to/repair-a-saga.md#failed).",
  paused:
    "Fix the cause, then replay, which repeats the step with the same key. You can also [skip the step or cancel the saga](../how-to/repair-a-saga.md#stuck).",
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
  const documented = [...PAGE.matchAll(/^\| (`.+?`) \| .+ \|$/gm)].flatMap(([, codes]) =>
    codes.match(/[A-Z_]+/g),
  );
  expect(documented.toSorted()).toEqual([...new Set(declared)].toSorted());
});

/** @param {keyof typeof REASON_TEXTS} reason */
function reasonSection(reason) {
  const { label } = REASON_TEXTS[reason];
  return `### \`${reason}\`\n\n${label[0].toUpperCase()}${label.slice(1)}. ${GUIDANCE[reason]}\n\n`;
}
