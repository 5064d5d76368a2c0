import { actionWords } from "@sagascope/core/internal/words";
import { AskNow } from "@/components/command/ask-now.tsx";
import { PendingTimes } from "@/components/saga/pending-times.tsx";
import { Note } from "@/ui/note.tsx";
import { callNameOf, type Instance } from "../instance.ts";

/** An instance's pending calls with their last lookups, and the button that asks about them. */
export function AskPane({ instance }: { readonly instance: Instance }) {
  const { machineId, subject, calls } = instance;
  const pending = calls.flatMap((call) => (call.pending ? { call, ...call.pending } : []));
  const worst = pending.find(({ lastLookup }) => lastLookup?.misses) ?? pending[0];
  if (worst === undefined)
    return <Note kind="info" className="m-5" title="No call is pending any more." />;
  return (
    <div className="grid justify-items-start gap-3 overflow-y-auto px-5 py-4">
      <p className="text-12 text-ink-2">{actionWords("ask-now").description}</p>
      <AskNow machineId={machineId} subject={subject} lastLookup={worst.lastLookup} />
      {pending.map(({ call, ...times }) => (
        <p key={call.id} className="text-12 text-ink-2">
          <b className="block font-strong text-ink">{callNameOf(call)}</b>
          <PendingTimes {...times} />
        </p>
      ))}
    </div>
  );
}
