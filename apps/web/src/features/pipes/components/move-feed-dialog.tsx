import { useState } from "react";
import { FormDialog } from "@/components/form-dialog.tsx";
import { type RouterInputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { TextField } from "@/ui/field.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { describeFeedMove, nextPositionOf } from "../feed-move.ts";
import type { Feed } from "../pipes.ts";
import { Prediction } from "./prediction.tsx";

type Start = RouterInputs["pipes"]["moveFeed"]["to"];

const KINDS = [
  { value: "earliest", label: "Beginning" },
  { value: "latest", label: "End" },
  { value: "position", label: "Position" },
  { value: "time", label: "Time" },
] as const;
type Kind = (typeof KINDS)[number]["value"];

/** Moves a feed's cursors. Events after the new position are delivered, including any already delivered. */
export function MoveFeedDialog(props: { readonly feed: Feed; readonly onClose: () => void }) {
  const { feed, onClose } = props;
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.pipes.pathFilter());
  const [kind, setKind] = useState<Kind>("position");
  const [text, setText] = useState(nextPositionOf(feed));
  const dryRun = useMutation(trpc.pipes.moveFeed.mutationOptions());
  const real = useMutation(
    trpc.pipes.moveFeed.mutationOptions({ onSuccess: () => refresh().then(onClose) }),
  );
  const choose = (next: Kind, value: string) => {
    setKind(next);
    setText(value);
    dryRun.reset(); // the dry run was for the previous target
  };
  const to = parseTarget(kind, text);
  const feedKey = { project: feed.project, feed: feed.name };
  return (
    <FormDialog
      label={`Move feed ${feed.name}`}
      onClose={onClose}
      mutations={[dryRun, real]}
      isDisabled={!dryRun.data}
      secondary={{
        verb: "Dry run",
        isDisabled: !to,
        onClick: () => to && dryRun.mutate({ ...feedKey, to, dryRun: true }),
      }}
      needsReason
      isDangerous
      verb="Move feed"
      onSubmit={({ reason }) => to && real.mutate({ ...feedKey, to, dryRun: false, reason })}
    >
      <Segmented
        label="Move to"
        fill
        value={kind}
        options={KINDS}
        onChange={(next) =>
          choose(next, next === "time" ? new Date().toISOString() : nextPositionOf(feed))
        }
      />
      {(kind === "position" || kind === "time") && (
        <TextField
          label={kind === "position" ? "Position" : "Time"}
          hint={
            kind === "position" ? "of the first event to deliver" : "such as 2026-03-01T10:00:00Z"
          }
          value={text}
          error={to ? undefined : `not a valid ${kind}`}
          onChange={(event) => choose(kind, event.target.value)}
        />
      )}
      <Prediction
        command={`sagascope feeds move ${feed.name} --project ${feed.project} --to ${cliTarget(kind, text)} --reason … --yes`}
      >
        {dryRun.data &&
          describeFeedMove(dryRun.data).map((line) => (
            <span key={line} className="block">
              {line}
            </span>
          ))}
      </Prediction>
    </FormDialog>
  );
}

function parseTarget(kind: Kind, text: string): Start | undefined {
  if (kind === "earliest" || kind === "latest") return kind;
  if (kind === "position") return /^\d{1,19}$/.test(text) ? { position: text } : undefined;
  const time = new Date(text);
  return Number.isNaN(time.getTime()) ? undefined : { time };
}

function cliTarget(kind: Kind, text: string): string {
  return kind === "earliest" || kind === "latest" ? kind : text;
}
