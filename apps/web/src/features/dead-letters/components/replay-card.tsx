import type { Answer } from "@sagascope/core";
import { type Ref, useState } from "react";
import { AnswerField } from "@/components/command/answer-field.tsx";
import { CommandPanel, CommandResult } from "@/components/command/command-panel.tsx";
import type { Order } from "@/components/command/order.ts";
import { type CommandAnswer, isForcible } from "@/components/command/report-format.ts";
import { MissingPermission } from "@/components/missing-permission.tsx";
import { Button } from "@/ui/button.tsx";
import { Checkbox } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { Time } from "@/ui/time.tsx";
import { resolutionWarning } from "../letter-format.ts";
import { actionsOf, confirmationOf, type LetterAction } from "../replay-actions.ts";
import { useLetterCommand } from "../use-letter-command.ts";
import { CommandCard, type LetterCardProps } from "./command-card.tsx";
import { EditDialog } from "./edit-dialog.tsx";

/** Replays, resolves or puts back a dead letter. */
export function ReplayCard({ letter, permissions, roleName, family }: LetterCardProps) {
  const may = (permission: string) => permissions?.includes(permission) ?? false;
  const [chosen, setAction] = useState<LetterAction>();
  const action = chosen ?? (letter.reason === "too_late" && may("resolve") ? "resolve" : "replay");
  const [force, setForce] = useState(false);
  const [found, setFound] = useState<Answer>();
  const [isEditing, setIsEditing] = useState(false);
  const replay = { kind: "replay", id: letter.id, force } satisfies Order;
  const resolve = { kind: "resolve", id: letter.id, answer: found } satisfies Order;
  const orders = { replay, resolve, "put-back": { kind: "put-back", id: letter.id } } as const;
  const command = useLetterCommand(letter, orders[action]);
  const isAnswering = action === "resolve" && found !== undefined;
  const report = command.dry.answer?.report;
  const { order, answer } = command.real;
  const hasFailedAgain =
    order?.kind === "replay" &&
    answer !== undefined &&
    closesLetter(answer) &&
    letter.replay?.state === "failed-again" &&
    letter.replay.sentAt >= answer.requestedAt;
  const isOpen = letter.resolvedAt === null && (hasFailedAgain || !closesLetter(answer));
  const warning = action === "resolve" && !isAnswering && resolutionWarning(letter.reason);
  const renderForm = (reasonRef: Ref<HTMLTextAreaElement>) => (
    <>
      {hasFailedAgain ? (
        <Note kind="bad" title="Sent, and failed again.">
          {letter.replay?.detail} <Time at={letter.lastSeenAt} className="text-ink-3" />
        </Note>
      ) : (
        <CommandResult command={command} resolvedTitle="Resolved without a replay." />
      )}
      {isOpen && may("resolve") && (
        <Segmented
          label="Action"
          value={action}
          options={actionsOf(letter)}
          onChange={setAction}
          fill
        />
      )}
      {isOpen && (
        <CommandPanel
          command={command}
          confirmation={confirmationOf(action, letter)}
          reasonRef={reasonRef}
        >
          {action === "replay" && (force || (report && isForcible(report))) && (
            <Checkbox
              label="Force: replay despite the failed check. The dry run above shows the result."
              checked={force}
              onChange={({ target }) => {
                setForce(target.checked);
                command.dryRun({ ...replay, force: target.checked });
              }}
            />
          )}
          {action === "resolve" && letter.reason === "unknown_outcome" && (
            <AnswerField
              value={found}
              onChange={(next) => {
                setFound(next);
                command.dryRun({ ...resolve, answer: next });
              }}
            />
          )}
          {warning && <Note kind="warn">{warning}</Note>}
        </CommandPanel>
      )}
    </>
  );
  return (
    <>
      <CommandCard
        letter={letter}
        family={family}
        command={command}
        verb="replay"
        predicted={isAnswering ? resolve : may("dryRun") ? replay : undefined}
        sub={<DryRunSub answer={command.dry.answer} />}
        denial={
          permissions &&
          !may("dryRun") && (
            <MissingPermission className="m-3.5" roleName={roleName} action={deniedActions(may)} />
          )
        }
        alternative={
          isEditable(letter) &&
          may("replayEdited") && (
            <Button size="sm" kind="ghost" onClick={() => setIsEditing(true)}>
              Edit and replay…
            </Button>
          )
        }
        renderForm={may("replay") ? renderForm : undefined}
      />
      {isEditing && (
        <EditDialog
          letter={letter}
          alwaysRemoved={report?.delivery?.removedHeaders ?? []}
          onClose={() => setIsEditing(false)}
        />
      )}
    </>
  );
}

const CLOSING = new Set(["processed", "duplicate"]);

/**
 * Whether a command resolved its dead letter. The command's result shows this slightly before the dead letter's own
 * query does.
 */
function closesLetter(answer: CommandAnswer | undefined): boolean {
  return answer?.status === "done" && CLOSING.has(answer.report?.outcome ?? "");
}

/**
 * Whether the dead letter can be replayed with edited data: it must be open and hold an envelope or an imported
 * message.
 */
function isEditable({ source, envelope, resolvedAt }: LetterCardProps["letter"]): boolean {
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

/** The actions of the card that a role without the `dryRun` permission cannot take. */
function deniedActions(may: (permission: string) => boolean): string {
  if (may("replay")) return "run dry runs";
  return may("resolve")
    ? "dry-run or replay dead letters"
    : "dry-run, replay or resolve dead letters";
}
