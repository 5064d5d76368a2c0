import { formatPlural } from "@/lib/format-number.ts";
import { Note } from "@/ui/note.tsx";
import type { ProcessGraph } from "../process/process-graph.ts";
import { troubleOf, unblamedReceivers } from "../process/process-scene.ts";

const NAMED_MAX = 3;

/** Names the outages that no line of the process shows. */
export function StuckReceivers({ graph }: { readonly graph: ProcessGraph }) {
  const stuck = unblamedReceivers(graph);
  if (stuck.length === 0) return null;
  const named = stuck.slice(0, NAMED_MAX).map((one) => `${one.name}: ${troubleOf(one)}.`);
  const more = stuck.length - named.length;
  return (
    <Note kind="warn" title={named.join(" ")} className="wrap-anywhere">
      {more > 0 && `Also stuck: ${formatPlural(more, "other receiver")}. `}
      No line of the process is known to wait for {stuck.length === 1 ? "it" : "them"}.
    </Note>
  );
}
