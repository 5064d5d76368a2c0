import { useRef, useState } from "react";
import { MissingPermission } from "@/components/missing-permission.tsx";
import { cx } from "@/lib/cx.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { messageOf } from "@/trpc/query-view.tsx";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { ErrorState } from "@/ui/error-state.tsx";
import { LoadingState } from "@/ui/loading-state.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import { VerdictBanner } from "@/ui/verdict-banner.tsx";
import { WaitingForWorker } from "@/ui/waiting-for-worker.tsx";
import { type CommandAnswer, verdictOf } from "../report-format.ts";
import { type DryRun, useDryRun } from "../use-dry-run.ts";
import { EditDialog } from "./edit-dialog.tsx";
import { ReplayForm } from "./replay-form.tsx";
import { Resolved } from "./replay-notes.tsx";
import { ReportView } from "./report-view.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/**
 * In the one-column layout, the card comes first and fits the screen, so that the dry run's verdict and the reason
 * field are both in view.
 */
const FIRST_WHEN_STACKED = "max-drawer:order-first max-drawer:max-h-[max(28rem,100dvh-15rem)]";

/** The replay form, always shown below its dry run. */
export function ReplayCard(props: {
  readonly letter: Letter;
  /** The user's permissions; undefined while they load. */
  readonly permissions: readonly string[] | undefined;
  readonly roleName: string | undefined;
}) {
  const { letter, permissions, roleName } = props;
  const may = (permission: string) => permissions?.includes(permission) ?? false;
  const isOpen = letter.resolvedAt === null;
  const [wasOpen] = useState(isOpen); // remembered so that the card does not move when its replay succeeds
  const dryRun = useDryRun(letter.id, isOpen && may("dryRun"));
  const reason = useRef<HTMLTextAreaElement>(null);
  const [isEditing, setIsEditing] = useState(false);
  const run = () => dryRun.run(dryRun.force);
  // Whether the dry run was requested before the dead letter was resolved, so that its prediction no longer applies.
  const isOutdated =
    letter.resolvedAt !== null &&
    dryRun.answer !== undefined &&
    dryRun.answer.requestedAt <= letter.resolvedAt;
  useKeys(
    may("dryRun")
      ? [
          { keys: "d", label: "dry run", group: "Dead letter", run },
          { keys: "r", label: "replay…", group: "Dead letter", run: () => reason.current?.focus() },
        ]
      : [],
  );
  return (
    <Card
      label="Replay"
      className={cx("flex min-h-0 flex-col overflow-hidden", wasOpen && FIRST_WHEN_STACKED)}
    >
      <CardHeader title="Dry run" sub={!isOutdated && <DryRunSub answer={dryRun.answer} />}>
        {may("dryRun") && (
          <Button size="sm" glyph="flask" onClick={run} disabled={dryRun.isRunning}>
            {dryRun.answer ? "Run again" : "Run"}
          </Button>
        )}
      </CardHeader>
      <div className="min-h-0 flex-1 overflow-y-auto">
        {permissions !== undefined && !may("dryRun") ? (
          <MissingPermission className="m-3.5" roleName={roleName} action={deniedActions(may)} />
        ) : isOutdated ? (
          <Resolved letter={letter} />
        ) : (
          <DryRunBody dryRun={dryRun} letter={letter} onRetry={run} />
        )}
      </div>
      {isEditable(letter) && may("replayEdited") && (
        <div className="flex-none border-t border-line px-3.5 py-2">
          <Button size="sm" kind="ghost" onClick={() => setIsEditing(true)}>
            Edit and replay…
          </Button>
        </div>
      )}
      {isEditing && (
        <EditDialog
          letter={letter}
          alwaysRemoved={dryRun.answer?.report?.delivery?.removedHeaders ?? []}
          onClose={() => setIsEditing(false)}
        />
      )}
      {may("replay") && (
        <ReplayForm
          letter={letter}
          dryRun={dryRun}
          mayResolve={may("resolve")}
          reasonRef={reason}
        />
      )}
    </Card>
  );
}

/**
 * Whether the dead letter can be replayed with edited data: it must be open and hold an envelope or an imported
 * message.
 */
function isEditable({ source, envelope, resolvedAt }: Letter): boolean {
  return ["envelope", "external"].includes(source) && envelope !== null && resolvedAt === null;
}

function DryRunSub({ answer }: { readonly answer: CommandAnswer | undefined }) {
  const report = answer?.report;
  if (!report) return null;
  const version = report.machineVersion ? ` v${report.machineVersion}` : "";
  const on = report.machineId ? ` on ${report.machineId}${version}` : "";
  return (
    <>
      <Time at={new Date(report.at)} />
      {on}
    </>
  );
}

function DryRunBody(props: {
  readonly dryRun: DryRun;
  readonly letter: Letter;
  readonly onRetry: () => void;
}) {
  const { dryRun, letter, onRetry } = props;
  const { answer, isRunning, error } = dryRun;
  if (error !== null && answer === undefined) {
    return (
      <ErrorState
        title="The dry run could not be started"
        consequence={`${messageOf(error)}. Nothing was changed.`}
        onRetry={onRetry}
      />
    );
  }
  if (answer?.report) {
    return (
      <>
        <VerdictBanner verdict={verdictOf(answer.report)} />
        <ReportView report={answer.report} waiting={letter.waiting} />
      </>
    );
  }
  if (answer) return <Waiting answer={answer} />;
  if (isRunning) return <LoadingState label="Running the dry run" rows={6} />;
  return <Resolved letter={letter} />;
}

function Waiting({ answer }: { readonly answer: CommandAnswer }) {
  if (answer.status === "failed") {
    return (
      <Note kind="bad" className="m-3.5" title="The dry run failed.">
        The worker returned no report. Nothing was changed.
      </Note>
    );
  }
  return <WaitingForWorker command={answer} />;
}

/** The actions of the card that a role without the `dryRun` permission cannot take. */
function deniedActions(may: (permission: string) => boolean): string {
  if (may("replay")) return "run dry runs";
  return may("resolve")
    ? "dry-run or replay dead letters"
    : "dry-run, replay or resolve dead letters";
}
