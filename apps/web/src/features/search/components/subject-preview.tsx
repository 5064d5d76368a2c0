import { choicesText } from "@sagascope/core/internal/words";
import { useQuery } from "@tanstack/react-query";
import { summaryText } from "@/components/diagnosis/cause-words.ts";
import { OverallStatus } from "@/components/overall-status.tsx";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { type SubjectKey, subjectKeyOf } from "@/trpc/subject-key.ts";
import { KeyValues } from "@/ui/card.tsx";

/** A subject's diagnosis and each machine's state, beside the search results. */
export function SubjectPreview(key: SubjectKey) {
  const { subject } = key;
  const trpc = useTRPC();
  const query = useQuery(trpc.subjects.diagnosis.queryOptions(subjectKeyOf(key)));
  return (
    <QueryView query={query} what="the subject" consequence="It may still exist." rows={4}>
      {({ overall, choices, labelled, diagnosis }) => (
        <>
          <div className="flex items-start gap-2">
            <b className="mono min-w-0 flex-1 truncate text-16 font-semibold">{subject}</b>
            <OverallStatus overall={overall} />
          </div>
          <p className="mt-2 text-12 wrap-anywhere">
            {choices ? choicesText(subject, choices) : diagnosis && summaryText(diagnosis)}
          </p>
          <KeyValues
            className="mt-3 border-t border-line-strong pt-2.5"
            entries={labelled.instances.map(({ machineId, states }) => [
              machineId,
              states.join(", "),
            ])}
          />
        </>
      )}
    </QueryView>
  );
}
