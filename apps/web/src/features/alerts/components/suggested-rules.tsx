"use client";
import { useMutation } from "@tanstack/react-query";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { type Rule, SIGNALS, type Signal } from "../alert-format.ts";
import { useAfterChange } from "../use-after-change.ts";

const SUGGESTIONS: readonly (readonly [Signal, string])[] = [
  ["incident", "An unknown outcome, a paused saga or another incident needs a person."],
  ["failed-sagas", "A step fails three times as often as in the day before."],
  ["no-worker", "A project has no live worker."],
  ["source-failing", "No worker has been able to read one for 30 seconds."],
  ["oldest-waiting", "An event, call, feed or schedule has waited for a minute."],
  ["stuck-compensation", "A saga cannot finish compensating."],
];

/** Lists the basic signals that have no rule yet. One click adds a rule with the signal's default threshold. */
export function SuggestedRules({ rules }: { readonly rules: readonly Rule[] }) {
  const trpc = useTRPC();
  const onSuccess = useAfterChange(() => {});
  const save = useMutation(trpc.alerts.saveRule.mutationOptions({ onSuccess }));
  const missing = SUGGESTIONS.filter(([signal]) => !rules.some((rule) => rule.signal === signal));
  if (missing.length === 0) return null;
  const add = (signal: Signal) => {
    const { label: name, from: threshold } = SIGNALS[signal];
    save.mutate({ id: "", name, signal, threshold, channels: [], enabled: true });
  };
  return (
    <Card label="Suggestions">
      <CardHeader title="Suggested rules" sub="add a channel to a rule to be notified" />
      {save.error && (
        <MutationErrorNote className="m-3.5" title="The rule was not added." error={save.error} />
      )}
      <ul>
        {missing.map(([signal, when]) => (
          <li
            key={signal}
            className="flex items-center gap-3 border-line px-3.5 py-2 not-last:border-b"
          >
            <span className="min-w-0 flex-1">
              <b className="mr-1.5 font-strong">{SIGNALS[signal].label}</b>{" "}
              <span className="text-ink-2">{when}</span>
            </span>
            <Button
              size="sm"
              glyph="plus"
              aria-label={`Add ${SIGNALS[signal].label}`}
              disabled={save.isPending}
              onClick={() => add(signal)}
            >
              Add
            </Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
