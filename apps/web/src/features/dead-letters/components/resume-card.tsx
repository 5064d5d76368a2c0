import { hasFailedToCompensate, sagaModelOf } from "@sagascope/core/internal/sagas";
import { type Ref, useState } from "react";
import { CommandPanel, CommandResult } from "@/components/command/command-panel.tsx";
import type { Order } from "@/components/command/order.ts";
import { MissingPermission } from "@/components/missing-permission.tsx";
import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { TextField } from "@/ui/field.tsx";
import { Note } from "@/ui/note.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { resolutionWarning } from "../letter-format.ts";
import { RESOLVE } from "../replay-actions.ts";
import { useLetterCommand } from "../use-letter-command.ts";
import { CommandCard, type LetterCardProps } from "./command-card.tsx";

const RESUME = {
  verb: "Resume the instance",
  glyph: "replay",
  hint: "Retries the failed step.",
} as const;

const ACTIONS = [
  { value: "resume", label: "Resume the instance" },
  { value: "resolve", label: "Resolve without resuming" },
] as const;

/**
 * Replaces the replay card for a dead letter captured from a chart state, which has no envelope to replay. Its instance
 * is resumed instead, from just before the failure or from an earlier step.
 */
export function ResumeCard({ letter, permissions, roleName, family }: LetterCardProps) {
  const may = (permission: string) => permissions?.includes(permission) ?? false;
  const { id, subject, instance } = letter;
  const machineId = letter.machineId ?? letter.consumer;
  const isOpen = letter.resolvedAt === null;
  const [action, setAction] = useState<"resume" | "resolve">("resume");
  const [revisionText, setRevisionText] = useState("");
  const revision = revisionText.trim() === "" ? undefined : Number(revisionText);
  const isValid = revision === undefined || (Number.isSafeInteger(revision) && revision >= 1);
  const resume: Order | string = isValid
    ? { kind: "resume", machineId, subject, letterId: id, revision }
    : "The revision is invalid.";
  const command = useLetterCommand(
    letter,
    action === "resume" ? resume : { kind: "resolve", id },
    "Run the dry run for this revision first.",
  );
  const mayAct = isOpen && may("operate");
  const canSkip =
    command.chart && sagaModelOf(command.chart) && instance && hasFailedToCompensate(instance);
  const renderForm = (reasonRef: Ref<HTMLTextAreaElement>) => (
    <>
      <CommandResult command={command} resolvedTitle="Resolved without resuming." />
      {isOpen && may("resolve") && (
        <Segmented label="Action" value={action} options={ACTIONS} onChange={setAction} fill />
      )}
      {isOpen && action === "resume" && (
        <TextField
          label="From revision"
          hint="defaults to just before the failure; rerun the dry run after changing it"
          inputMode="numeric"
          autoComplete="off"
          value={revisionText}
          error={isValid ? undefined : "a whole number from 1"}
          onChange={(event) => setRevisionText(event.target.value)}
        />
      )}
      {isOpen && (
        <CommandPanel
          command={command}
          confirmation={action === "resume" ? RESUME : RESOLVE}
          reasonRef={reasonRef}
        >
          {action === "resolve" && (
            <Note kind="warn">{resolutionWarning("dead_letter_state")}</Note>
          )}
        </CommandPanel>
      )}
    </>
  );
  return (
    <CommandCard
      letter={letter}
      family={family}
      command={command}
      verb="resume"
      predicted={mayAct ? resume : undefined}
      sub="of resuming the instance; nothing is changed"
      denial={
        permissions &&
        isOpen &&
        !mayAct && (
          <MissingPermission className="m-3.5" roleName={roleName} action="act on instances" />
        )
      }
      alternative={
        mayAct &&
        canSkip && (
          <ButtonLink
            size="sm"
            kind="ghost"
            href={paths.instance(machineId, subject, { act: "skip" })}
          >
            Skip the compensation…
          </ButtonLink>
        )
      }
      renderForm={may("operate") ? renderForm : undefined}
    />
  );
}
