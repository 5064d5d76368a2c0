import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { useEffect, useEffectEvent, useState } from "react";
import { CommandPanel, CommandResult } from "@/components/command/command-panel.tsx";
import { RunView } from "@/components/command/run-view.tsx";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { type Edit, editableOf, headerRemoval, parseData, patchOf } from "../edit-patch.ts";
import { useLetterCommand } from "../use-letter-command.ts";
import { EditChanges } from "./edit-changes.tsx";
import { HeaderChoice } from "./header-choice.tsx";
import { LetterSchema } from "./schema-help.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

const DEBOUNCE_MS = 600; // avoids a dry run for every keystroke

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
  const patchText = patch.length === 0 ? "" : JSON.stringify(patch);
  const missing =
    edited.kind === "problem"
      ? "This is not valid JSON."
      : "Nothing is changed: replay it as it is instead.";
  const command = useLetterCommand(
    letter,
    patch.length === 0 ? missing : { kind: "edit", id: letter.id, edit: patch as Edit },
    "Waiting for the dry run.",
  );
  const dryRun = useEffectEvent(() => command.dryRun());
  useEffect(() => {
    if (patchText === "") return;
    const timer = setTimeout(dryRun, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [patchText]);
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
      <div className="grid min-h-0 flex-1 grid-cols-1 overflow-y-auto narrow:grid-cols-2">
        <div className="px-5 py-4">
          {data === undefined ? (
            <p className="text-12 text-ink-3">
              The body is not shown as JSON, so it cannot be edited here and is sent unchanged.
            </p>
          ) : (
            <JsonField
              label={isImported ? "Body" : "Data"}
              text={text}
              problem={edited.kind === "problem" ? edited.problem : undefined}
              onChange={setText}
            />
          )}
          <div className="mt-3">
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
          </div>
        </div>
        <section
          aria-label="Check of the edit"
          className="border-line bg-surface-2 max-narrow:border-t narrow:border-l"
        >
          <EditChanges patch={patch} before={letter.envelope} />
          {command.isFresh && <RunView command={command} run="dry" />}
        </section>
      </div>
      <footer
        {...command.outcomeProps}
        className="flex flex-none flex-col gap-2.5 border-t border-line px-5 py-3"
      >
        <CommandResult command={command} />
        {command.real.answer?.status === "done" ? (
          <Button className="self-end" onClick={onClose}>
            Close
          </Button>
        ) : (
          <CommandPanel
            command={command}
            confirmation={{ verb: "Replay 1 edited dead letter", glyph: "replay" }}
            buttons={<Button onClick={onClose}>Cancel</Button>}
          />
        )}
      </footer>
    </Dialog>
  );
}

function JsonField(props: {
  readonly label: string;
  readonly text: string;
  readonly problem: string | undefined;
  readonly onChange: (text: string) => void;
}) {
  const { label, text, problem, onChange } = props;
  return (
    <>
      <label htmlFor="edited-data" className="mb-1 block text-12 font-strong">
        {label}{" "}
        <span className="font-normal text-ink-3">
          as JSON; unedited masked values keep their original
        </span>
      </label>
      <textarea
        id="edited-data"
        value={text}
        spellCheck={false}
        rows={16}
        aria-invalid={problem !== undefined}
        aria-describedby="edited-problem"
        onChange={(event) => onChange(event.target.value)}
        className="mono block w-full rounded-2 border border-line-control bg-surface px-2.5 py-2 text-[11.5px] leading-[18px] aria-invalid:border-red"
      />
      <p id="edited-problem" role="alert" className="mt-1 text-12 text-red empty:hidden">
        {problem}
      </p>
    </>
  );
}
