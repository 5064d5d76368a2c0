import type { ReactNode, Ref } from "react";
import { sentence } from "@/lib/sentence.ts";
import { MutationErrorNote } from "@/trpc/mutation-error-note.tsx";
import { Button, type ButtonKind } from "@/ui/button.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { Note } from "@/ui/note.tsx";
import { ReasonField } from "@/ui/reason-field.tsx";
import { Time } from "@/ui/time.tsx";
import { changeOf } from "./report-format.ts";
import type { OperatorCommand } from "./use-operator-command.ts";
import { withRepair } from "./verdict.ts";

/** A confirm button, and the hint beside it once it is enabled. */
export interface Confirmation {
  readonly verb: string;
  readonly glyph: GlyphName;
  /** `danger` by default. */
  readonly kind?: ButtonKind;
  readonly hint?: string;
}

/** The reason field and the confirm button of a command. It is not a `<form>`, so that the Enter key never confirms. */
export function CommandPanel(props: {
  readonly command: OperatorCommand;
  readonly confirmation: Confirmation;
  readonly reasonRef?: Ref<HTMLTextAreaElement>;
  /** Buttons before the confirm button. */
  readonly buttons?: ReactNode;
  /** Options and warnings between the reason and the buttons. */
  readonly children?: ReactNode;
}) {
  const { reason, setReason, obstacle, confirm } = props.command;
  const { verb, glyph, kind = "danger", hint } = props.confirmation;
  return (
    <div className="flex flex-col gap-2.5">
      <ReasonField ref={props.reasonRef} value={reason} onChange={setReason} />
      {props.children}
      <div className="flex flex-wrap items-center justify-end gap-x-2.5 gap-y-1.5">
        <span
          aria-live="polite"
          className="min-w-0 flex-1 text-12 leading-4 text-ink-3 max-narrow:basis-full"
        >
          {obstacle ?? hint}
        </span>
        {props.buttons}
        <Button kind={kind} glyph={glyph} disabled={obstacle !== undefined} onClick={confirm}>
          {verb}
        </Button>
      </div>
    </div>
  );
}

const NOTE_KINDS = {
  green: "good",
  teal: "info",
  amber: "warn",
  red: "bad",
  plain: "info",
} as const;

/** A command's real run in one line. Renders nothing before the command is confirmed. */
export function CommandResult(props: {
  readonly command: Pick<OperatorCommand, "real" | "verdictOf">;
  readonly resolvedTitle?: string;
  /** What the command was, for a page that no longer shows its form. */
  readonly action?: string | undefined;
}) {
  const titled = (title: string): string => `${title}${props.action ? `: ${props.action}` : ""}.`;
  const { order, answer, isRunning, error } = props.command.real;
  if (error) return <MutationErrorNote title={titled("The request was rejected")} error={error} />;
  if (answer === undefined) return isRunning && <Note kind="info" title={titled("In progress")} />;
  const { report, status, finishedAt, requestedAt } = answer;
  const time = <Time at={finishedAt ?? requestedAt} className="text-ink-3" />;
  if (order?.kind === "resolve" && status === "done" && report?.outcome !== "refused")
    return (
      <Note kind="good" title={props.resolvedTitle}>
        {time}
      </Note>
    );
  if (!report && isRunning) {
    return (
      <Note kind="warn" title={titled("Waiting for a worker")}>
        Requested <Time at={requestedAt} show="age" />; it runs as soon as a worker is available.
      </Note>
    );
  }
  if (!report || (status === "failed" && report.outcome === "refused" && !changeOf(report))) {
    return (
      <Note kind="bad" title={titled("The command failed")}>
        {report ? sentence(report.refusals.join("; ")) : "The worker returned no report."}
      </Note>
    );
  }
  const { title, detail, tone } = withRepair(props.command.verdictOf(report), answer);
  return (
    <Note kind={NOTE_KINDS[tone]} title={titled(title)}>
      {detail} {time}
    </Note>
  );
}
