import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { useState } from "react";
import { CommandForm } from "@/components/command/command-form.tsx";
import { useOperatorCommand } from "@/components/command/use-operator-command.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { TextArea } from "@/ui/field.tsx";
import { type Edit, editableOf, headerRemoval, parseData, patchOf } from "../edit-patch.ts";
import { useLetterChart } from "../use-letter-chart.ts";
import { EditChanges } from "./edit-changes.tsx";
import { HeaderChoice } from "./header-choice.tsx";
import { LetterSchema } from "./schema-help.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/**
 * Replays a dead letter with edited data: as a new envelope validated against its machine's schema, or as the same
 * imported message.
 */
export function EditDialog(props: {
  readonly letter: Letter;
  /** The headers that an unedited replay of an imported message removes. */
  readonly alwaysRemoved: readonly string[];
  readonly onClose: () => void;
}) {
  const { letter, alwaysRemoved, onClose } = props;
  const isImported = letter.source === "external";
  const { path, data, headers } = editableOf(letter);
  const before = data ?? null;
  const [text, setText] = useState(() => stringifyTagged(before, 2));
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const edited = parseData(text);
  const patch =
    edited.kind === "data"
      ? [...patchOf(before, edited.value, path), ...removed.map(headerRemoval)]
      : [];
  const missing = edited.kind === "problem" ? "This is not valid JSON." : "Nothing is edited yet.";
  const order =
    patch.length === 0 ? missing : ({ kind: "edit", id: letter.id, edit: patch as Edit } as const);
  const command = useOperatorCommand(order, { chart: useLetterChart(letter) });
  return (
    <Dialog
      open
      onClose={onClose}
      label="Edit and replay 1 dead letter"
      className="m-auto w-[1020px]"
      sub={
        isImported
          ? "sends an edited copy; the dead letter keeps the original"
          : "creates a new envelope with its own id, caused by this one"
      }
    >
      <CommandForm
        command={command}
        action="edit"
        predicted={order}
        isClosed={command.real.answer?.status === "done"}
        onClose={onClose}
      >
        {data === undefined ? (
          <p className="text-12 text-ink-3">
            The body is not shown as JSON, so it cannot be edited here and is sent unchanged.
          </p>
        ) : (
          <TextArea
            label={isImported ? "Body" : "Data"}
            hint="as JSON; unedited masked values keep their original"
            spellCheck={false}
            className="[&>textarea]:h-72 [&>textarea]:font-mono [&>textarea]:text-12"
            value={text}
            error={edited.kind === "problem" ? edited.problem : undefined}
            onChange={({ target }) => setText(target.value)}
          />
        )}
        <EditChanges patch={patch} before={letter.envelope} />
        {isImported ? (
          <HeaderChoice
            headers={headers}
            alwaysRemoved={alwaysRemoved}
            removed={removed}
            onChange={setRemoved}
          />
        ) : (
          <LetterSchema letterId={letter.id} />
        )}
      </CommandForm>
    </Dialog>
  );
}
