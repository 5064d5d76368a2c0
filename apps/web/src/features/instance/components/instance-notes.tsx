import { NoteForm, NoteList } from "@/components/operator-notes.tsx";
import { sentence } from "@/lib/sentence.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Card, CardHeader } from "@/ui/card.tsx";
import type { Instance } from "../instance.ts";

/** Shows an instance's notes on a saga's step view, which has no timeline to show them in. */
export function NotesCard({ instance }: { readonly instance: Instance }) {
  const mayAdd = useHasPermission("resolve");
  if (instance.notes.length === 0 && !mayAdd) return null;
  return (
    <Card label="Notes">
      <CardHeader title="Notes" />
      <div className="px-3.5 pt-1.5 pb-2.5">
        <NoteList notes={instance.notes} />
        <InstanceNoteForm instance={instance} />
      </div>
    </Card>
  );
}

/** Renders nothing for a role that may not add notes. */
export function InstanceNoteForm({
  instance: { machineId, subject },
}: {
  readonly instance: Instance;
}) {
  const trpc = useTRPC();
  const onSuccess = useReadAgain(trpc.instances.get.queryFilter());
  const add = useMutation(trpc.instances.note.mutationOptions({ onSuccess }));
  if (!useHasPermission("resolve")) return null;
  return (
    <>
      <NoteForm
        key={`${machineId}/${subject}`}
        label="Note about this instance"
        isPending={add.isPending}
        onAdd={(note) => add.mutateAsync({ machineId, subject, note })}
      />
      {add.error && (
        <p role="alert" className="mt-1 text-12 text-red">
          {sentence(messageOf(add.error))}.
        </p>
      )}
    </>
  );
}
