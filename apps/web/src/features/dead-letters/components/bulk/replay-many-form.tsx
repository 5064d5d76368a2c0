import { skipToken, useMutation, useQuery } from "@tanstack/react-query";
import Link from "next/link";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { formatDuration } from "@/lib/format-duration.ts";
import { numbersOf } from "@/lib/job-start.ts";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { useApproval } from "@/trpc/use-approval.ts";
import { Button } from "@/ui/button.tsx";
import { Checkbox, TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import {
  bulkObstacle,
  buttonWords,
  commandWords,
  type Job,
  type Selection,
} from "../../bulk-words.ts";
import { useRehearsal } from "../../use-rehearsal.ts";
import { ConsentFields } from "./consent-fields.tsx";
import { DialogFoot } from "./dialog-foot.tsx";
import { RehearsalPane } from "./rehearsal-pane.tsx";
import { SelectionFacts } from "./selection-facts.tsx";

const SECOND_MS = 1_000;

/** How the letters go, why, and beside it what would come of each: always together. */
export function ReplayManyForm(props: {
  readonly selection: Selection;
  readonly onClose: () => void;
}) {
  const { selection, onClose } = props;
  const trpc = useTRPC();
  const router = useRouter();
  const me = useQuery(
    trpc.session.me.queryOptions(undefined, { staleTime: Number.POSITIVE_INFINITY }),
  );
  const may = (permission: string) => me.data?.permissions.includes(permission as never) ?? false;
  const [typedPace, setPace] = useState({ canary: "5", rate: "", pauseAt: "20" });
  const [canaryWait, setCanaryWait] = useState("30");
  // A large or varied selection does not list all of its kinds.
  const mayHaveImported =
    selection.moreKinds || (selection.kinds?.some(({ source }) => source === "external") ?? true);
  const pace = mayHaveImported ? { ...typedPace, canaryWait } : typedPace;
  // Dead letters that would succeed in a forced dry run may need force.
  const { succeededIn } = selection.filter;
  const origin = useQuery(
    trpc.replayJobs.get.queryOptions(
      typeof succeededIn === "string" ? { id: succeededIn } : skipToken,
    ),
  );
  const [chosenForce, setForce] = useState<boolean>();
  const force = chosenForce ?? origin.data?.force ?? false;
  const [reason, setReason] = useState("");
  const [typed, setTyped] = useState("");
  const { rehearsal, running, error, rehearse } = useRehearsal(selection, {
    force,
    isWanted: may("dryRun") && !origin.isLoading,
  });
  const approval = useApproval();
  const start = useMutation(
    trpc.replayJobs.start.mutationOptions({
      onSuccess: ({ id }) => router.push(paths.replayJob(id)),
      onError: approval.onError,
    }),
  );
  const numbers = numbersOf(pace);
  const obstacle =
    running !== undefined
      ? "This selection is already being replayed."
      : bulkObstacle({
          selection,
          reason,
          typed,
          rehearsal,
          numbersFit: numbers !== undefined,
          isPending: start.isPending || start.isSuccess,
        });
  const { id: selectionId, hash, letters } = selection;
  const command = commandWords(selection, pace);
  return (
    <>
      <div className="grid min-h-0 flex-1 grid-cols-1 overflow-y-auto narrow:grid-cols-2">
        <div className="px-5 py-4">
          {running && <Running job={running} />}
          <SelectionFacts selection={selection} />
          <div className="mt-3.5 grid items-end gap-2.5 narrow:grid-cols-3">
            <NumberField
              label="Canary size"
              value={pace.canary}
              onChange={(canary) => setPace({ ...pace, canary })}
            />
            <NumberField
              label="Rate limit"
              hint="per second"
              placeholder="no limit"
              value={pace.rate}
              onChange={(rate) => setPace({ ...pace, rate })}
            />
            <NumberField
              label="Pause above"
              hint="% failed"
              value={pace.pauseAt}
              onChange={(pauseAt) => setPace({ ...pace, pauseAt })}
            />
          </div>
          <p className="mt-1.5 text-12 text-ink-3">
            {numbers?.ratePerSecond &&
              `About ${formatDuration((letters / numbers.ratePerSecond) * SECOND_MS)}. `}
            Dead letters of one subject run in order. Pause or cancel at any time.
          </p>
          {mayHaveImported && (
            <div className="mt-2.5 grid items-end gap-2.5 narrow:grid-cols-3">
              <NumberField
                label="Canary wait"
                hint="seconds"
                value={canaryWait}
                onChange={setCanaryWait}
              />
              <p className="text-12 text-ink-3 narrow:col-span-2">
                Time for imported messages to fail again before the rest is sent. 0 turns it off.
              </p>
            </div>
          )}
          <Checkbox
            className="mt-2"
            label="Force: replay even if the chart changed or only the redacted data remains"
            checked={force}
            onChange={(event) => setForce(event.target.checked)}
          />
          {may("replay") ? (
            <ConsentFields
              selection={selection}
              reason={reason}
              typed={typed}
              onReason={setReason}
              onTyped={setTyped}
            />
          ) : (
            <Note kind="info" className="mt-3" title="You can only run a dry run.">
              A real replay needs the responder role.
            </Note>
          )}
        </div>
        <RehearsalPane
          selection={selection}
          rehearsal={rehearsal}
          error={error}
          onAgain={() => rehearse(force)}
        />
      </div>
      <DialogFoot
        obstacle={obstacle}
        error={approval.failureOf(start.error)}
        onClose={onClose}
        aside={
          command && (
            <span className="mono mt-0.5 block truncate" title={command}>
              {command}
            </span>
          )
        }
      >
        {may("replay") && (
          <Button
            kind="danger"
            glyph="replay"
            disabled={obstacle !== undefined}
            onClick={() =>
              start.mutate({ selectionId, hash, reason, force, ...numbers, ...approval.input })
            }
          >
            {approval.label ?? buttonWords(selection)}
          </Button>
        )}
      </DialogFoot>
    </>
  );
}

function Running({ job }: { readonly job: Job }) {
  return (
    <Note
      kind="warn"
      className="mb-3"
      title={`${job.actor} is replaying these dead letters already.`}
    >
      <Link href={paths.replayJob(job.id)} className="link">
        Open the job
      </Link>
    </Note>
  );
}

function NumberField(props: {
  readonly label: string;
  readonly hint?: string;
  readonly value: string;
  readonly placeholder?: string;
  readonly onChange: (value: string) => void;
}) {
  const { onChange, ...rest } = props;
  return (
    <TextField
      {...rest}
      inputMode="decimal"
      autoComplete="off"
      onChange={(event) => onChange(event.target.value)}
    />
  );
}
