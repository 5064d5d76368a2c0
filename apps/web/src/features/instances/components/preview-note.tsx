import { useQuery } from "@tanstack/react-query";
import { triggerWords } from "@/lib/event-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";

/**
 * Notes that the list is limited to a group of instances saved by `project check --save`, and shows the difference that
 * the check found for that group.
 */
export function PreviewNote({
  id,
  onRemove,
}: {
  readonly id: string;
  readonly onRemove: () => void;
}) {
  const { data: saved, error } = useQuery(useTRPC().instances.savedPreview.queryOptions({ id }));
  const action = (
    <Button size="sm" onClick={onRemove}>
      Remove this filter
    </Button>
  );
  if (saved === null) {
    return (
      <Note kind="warn" title="Deploy preview not found." action={action}>
        It may have expired. Run <span className="mono">sagascope project check</span> again with{" "}
        <span className="mono">--history</span> and <span className="mono">--save</span>.
      </Note>
    );
  }
  return (
    <Note kind="info" title="Deploy preview." action={action}>
      {error && `Its description could not be loaded: ${messageOf(error)}.`}
      {saved && (
        <span className="wrap-anywhere">
          {formatPlural(saved.instances, "instance")} of {saved.machineId}
          {saved.title &&
            `${typeof saved.event === "string" ? `, ${triggerWords(saved.event)}` : ""}: ${saved.title}`}
          . Saved by {saved.createdBy}, <Time at={saved.createdAt} />.
        </span>
      )}
    </Note>
  );
}
