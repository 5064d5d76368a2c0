import type { Answer } from "@sagascope/core";
import { adviseOn } from "@sagascope/core/internal/reasons";
import { hasFailedToCompensate, sagaModelOf } from "@sagascope/core/internal/sagas";
import { actionWords, type OperatorAction, replayActionOf } from "@sagascope/core/internal/words";
import { useState } from "react";
import { AnswerField } from "@/components/command/answer-field.tsx";
import { CommandForm } from "@/components/command/command-form.tsx";
import type { Order } from "@/components/command/order.ts";
import type { CommandAnswer } from "@/components/command/report-format.ts";
import { useOperatorCommand } from "@/components/command/use-operator-command.ts";
import { MissingPermission } from "@/components/missing-permission.tsx";
import { cx } from "@/lib/cx.ts";
import { paths } from "@/lib/paths.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { VERSIONS } from "../edit-patch.ts";
import { useLetterChart } from "../use-letter-chart.ts";
import type { LetterFamily } from "../use-letter-family.ts";
import { EditDialog } from "./edit-dialog.tsx";
import { ForceField } from "./force-field.tsx";
import { FailedAgainNote, hasFailedAgain, Resolved } from "./replay-notes.tsx";

/** In one column, the card comes first and fits the screen, so that the verdict and the reason field are both in view. */
const FIRST_WHEN_STACKED = "max-drawer:order-first max-drawer:max-h-[max(32rem,100dvh-15rem)]";

export interface LetterCardProps {
  readonly letter: RouterOutputs["deadLetters"]["get"];
  /** The user's permissions; undefined while they load. */
  readonly permissions: readonly string[] | undefined;
  readonly roleName: string | undefined;
  readonly family?: LetterFamily | undefined;
}

/** Any action on a dead letter. That of a chart state has no envelope to replay, so its instance is resumed instead. */
export function ReplayCard({
  letter,
  permissions,
  roleName,
  family,
  isUnadvised,
}: LetterCardProps & {
  /** Whether the operator has turned down the advised repair. */
  readonly isUnadvised?: boolean;
}) {
  const may = (permission: string): boolean => permissions?.includes(permission) ?? false;
  const { id, subject, source, instance, resolvedAt } = letter;
  const machineId = letter.machineId ?? letter.consumer;
  const isState = source === "state";
  const main = isState ? "resume" : replayActionOf(letter);
  const actions: readonly OperatorAction[] =
    source === "external" ? [main, "resolve", "put-back"] : [main, "resolve"];
  const [chosen, setAction] = useState<OperatorAction>();
  // Read once, so that a replay that ends the instance does not change the action.
  const [advice] = useState(() => adviseOn(letter, letter.standing));
  const advised = advice.actions.map(({ kind }) => kind);
  const isSpent = advised[0] === "resolve";
  // Only the operator can tell whether a call took effect, or a message was sent twice.
  const mustChoose = isUnadvised || main === "undo-step" || (isSpent && advised.includes("replay"));
  const usual = isSpent && may("resolve") ? "resolve" : main;
  const action = chosen ?? (mustChoose ? undefined : usual);
  const [force, setForce] = useState(false);
  const [found, setFound] = useState<Answer>();
  const [revisionText, setRevisionText] = useState("");
  const [discarded, setDiscarded] = useState<string>();
  const [isEditing, setIsEditing] = useState(false);
  const [wasOpen] = useState(resolvedAt === null); // so that the card does not move when its replay succeeds
  const revision = revisionText.trim() === "" ? undefined : Number(revisionText);
  const resume: Order | string =
    revision === undefined || (Number.isSafeInteger(revision) && revision >= 1)
      ? { kind: "resume", machineId, subject, letterId: id, revision }
      : "The revision must be a whole number from 1.";
  // The choice of the original does not carry over to a colleague's later edit.
  const original = letter.edits !== undefined && discarded === letter.version;
  const ofEdit = letter.edits && letter.version && { original, seen: { state: letter.version } };
  const again: Order | string = isState ? resume : { kind: "replay", id, force, ...ofEdit };
  const other: Order =
    action === "resolve" ? { kind: action, id, answer: found } : { kind: "put-back", id };
  const chart = useLetterChart(letter);
  const wanted = action === main ? again : other;
  const command = useOperatorCommand(action ? wanted : "Choose an action.", { chart });
  const report = command.dry.answer?.report;
  const { answer } = command.real;
  // A prediction from before the dead letter was resolved no longer applies.
  useOnceFor(resolvedAt?.toISOString(), command.forgetDryRun);
  const isBack = hasFailedAgain(letter, command.real);
  const isOpen = resolvedAt === null && (isBack || !closesLetter(answer));
  const isAnswering = action === "resolve" && found !== undefined;
  const warning = action === "resolve" && !isAnswering && `Resolving ${advice.resolving}.`;
  const mayDryRun = may(isState ? "operate" : "dryRun");
  const mayConfirm = may(isState ? "operate" : "replay");
  const predictsMain = mayDryRun && (action !== undefined || !mayConfirm || !isOpen);
  const canSkip =
    isState && chart && sagaModelOf(chart) && instance && hasFailedToCompensate(instance);
  return (
    <Card
      label="Replay"
      className={cx("flex min-h-0 flex-col overflow-hidden", wasOpen && FIRST_WHEN_STACKED)}
    >
      <CardHeader title="What to do">
        {isEditable(letter) && may("replayEdited") && (
          <Button size="sm" kind="ghost" onClick={() => setIsEditing(true)}>
            Edit and replay…
          </Button>
        )}
        {canSkip && isOpen && mayConfirm && (
          <ButtonLink
            size="sm"
            kind="ghost"
            href={paths.instance(machineId, subject, { act: "skip" })}
          >
            Skip the compensation…
          </ButtonLink>
        )}
      </CardHeader>
      <Resolved letter={letter} family={family} />
      <div className="flex min-h-0 flex-1 flex-col gap-2 bg-surface-2 px-3.5 py-3">
        {permissions && !mayDryRun && (
          <MissingPermission
            roleName={roleName}
            action={isState ? "act on instances" : deniedActions(may)}
          />
        )}
        <CommandForm
          command={command}
          action={action}
          predicted={isAnswering ? other : predictsMain ? again : undefined}
          predictedLabel={action === main || isAnswering ? undefined : actionWords(main).label}
          waiting={letter.waiting}
          isClosed={!isOpen}
          mayConfirm={mayConfirm}
          hasShortcuts
          result={isBack && <FailedAgainNote letter={letter} />}
        >
          {isOpen && mayConfirm && (
            <>
              {(may("resolve") || mustChoose) && (
                <Segmented
                  label="Action"
                  value={action}
                  options={(may("resolve") ? actions : [main]).map((value) => ({
                    value,
                    ...actionWords(value),
                  }))}
                  onChange={(next) => {
                    command.clear();
                    setAction(next);
                  }}
                  fill
                />
              )}
              {action === main && letter.edits ? (
                <>
                  <Segmented
                    label="Version to send"
                    value={original ? "original" : "edited"}
                    options={VERSIONS}
                    onChange={(next) => {
                      command.clear();
                      setDiscarded(next === "original" ? letter.version : undefined);
                    }}
                    fill
                  />
                  <p className="text-12 text-ink-2">
                    {original
                      ? "Sends the original, and discards the edits."
                      : letter.edits.every(({ isStored }) => isStored)
                        ? "Sends the message with its edits."
                        : "Sends the message without its last edit, which was not stored."}
                  </p>
                </>
              ) : (
                action && <p className="text-12 text-ink-2">{actionWords(action).description}</p>
              )}
              {action === "resume" && (
                <TextField
                  label="From revision"
                  hint="defaults to just before the failure"
                  inputMode="numeric"
                  autoComplete="off"
                  value={revisionText}
                  onChange={({ target }) => setRevisionText(target.value)}
                />
              )}
              {action === main && !isState && (
                <ForceField report={report} value={force} onChange={setForce} />
              )}
              {action === "resolve" && main === "undo-step" && (
                <AnswerField value={found} onChange={setFound} />
              )}
              {warning && <Note kind="warn">{warning}</Note>}
            </>
          )}
        </CommandForm>
      </div>
      {isEditing && (
        <EditDialog
          letter={letter}
          original={original}
          alwaysRemoved={report?.delivery?.removedHeaders ?? []}
          onClose={() => setIsEditing(false)}
        />
      )}
    </Card>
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
function isEditable({ source, reason, envelope, resolvedAt }: LetterCardProps["letter"]): boolean {
  if (reason === "foreign_subject" || reason === "missed_runs") return false;
  return ["envelope", "external"].includes(source) && envelope !== null && resolvedAt === null;
}

/** The actions of the card that a role without the `dryRun` permission cannot take. */
function deniedActions(may: (permission: string) => boolean): string {
  if (may("replay")) return "run dry runs";
  return may("resolve")
    ? "dry-run or replay dead letters"
    : "dry-run, replay or resolve dead letters";
}
