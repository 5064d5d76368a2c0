import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { sentence } from "@/lib/sentence.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { TextField } from "@/ui/field.tsx";

const DATA_KINDS = ["events", "history", "instances", "receipts", "operations"] as const;
type Days = Readonly<Record<(typeof DATA_KINDS)[number], string>>;

/** Previews what the given retention periods would delete, without deleting anything. */
export function PurgePreview() {
  const trpc = useTRPC();
  const [days, setDays] = useState<Days>({
    events: "30",
    history: "30",
    instances: "",
    receipts: "",
    operations: "",
  });
  const [submitted, setSubmitted] = useState<Days>();
  const input = Object.fromEntries(
    DATA_KINDS.flatMap((what) => (submitted?.[what] ? [[what, Number(submitted[what])]] : [])),
  );
  const preview = useQuery(
    trpc.settings.previewPurge.queryOptions(input, { enabled: submitted !== undefined }),
  );
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setSubmitted(days);
  };
  return (
    <Card label="Purge preview">
      <CardHeader title="Purge preview" sub="for a retention period in days; nothing is deleted" />
      <form onSubmit={submit} className="flex flex-wrap items-end gap-3 p-3.5">
        {DATA_KINDS.map((what) => (
          <TextField
            key={what}
            label={sentence(what)}
            hint="days"
            className="w-28"
            inputMode="numeric"
            pattern="0*[1-9][0-9]*"
            title="A whole number of days, at least 1"
            placeholder="forever"
            value={days[what]}
            onChange={(event) => setDays({ ...days, [what]: event.target.value })}
          />
        ))}
        <Button type="submit" disabled={preview.isFetching}>
          Preview purge
        </Button>
      </form>
      {preview.isError && (
        <p role="alert" className="px-3.5 pb-3 text-12 text-red">
          {messageOf(preview.error)}
        </p>
      )}
      {preview.data && (
        <ul className="border-t border-line px-3.5 py-2 text-12 leading-[22px]">
          {preview.data.purged.map(({ what, kind, name, rows, keptFor = {}, heldBy }) => (
            <li key={name} className="flex gap-2">
              <span className="w-20 text-ink-3">{what}</span>
              <code className="mono min-w-0 flex-1 truncate">{name}</code>
              <span>
                {heldBy
                  ? `kept: in use by ${heldBy}`
                  : [
                      `${formatPlural(rows, "row")}${kind === "partition" ? " and the partition" : ""} would be deleted`,
                      ...Object.entries(keptFor).map(
                        ([reason, kept]) => `${formatCount(kept)} kept for ${reason}`,
                      ),
                    ].join(", ")}
              </span>
            </li>
          ))}
          {preview.data.purged.length === 0 && (
            <li className="text-ink-3">Nothing would be deleted.</li>
          )}
        </ul>
      )}
    </Card>
  );
}
