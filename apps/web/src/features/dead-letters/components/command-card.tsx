import { type ReactNode, type Ref, useRef, useState } from "react";
import type { Order } from "@/components/command/order.ts";
import { RunView } from "@/components/command/run-view.tsx";
import type { OperatorCommand } from "@/components/command/use-operator-command.ts";
import { cx } from "@/lib/cx.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { useOnceFor } from "@/lib/use-once-for.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { ScrollArea } from "@/ui/scroll-area.tsx";
import type { LetterFamily } from "../use-letter-family.ts";
import { Resolved } from "./replay-notes.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/**
 * In the one-column layout, the card comes first and fits the screen, so that the dry run's verdict and the reason
 * field are both in view.
 */
const FIRST_WHEN_STACKED = "max-drawer:order-first max-drawer:max-h-[max(28rem,100dvh-15rem)]";

export interface LetterCardProps {
  readonly letter: Letter;
  /** The user's permissions; undefined while they load. */
  readonly permissions: readonly string[] | undefined;
  readonly roleName: string | undefined;
  readonly family?: LetterFamily | undefined;
}

/** A dead letter's dry run, which starts when the page opens, above the form that confirms it. */
export function CommandCard(props: {
  readonly letter: Letter;
  readonly family: LetterFamily | undefined;
  readonly command: OperatorCommand;
  readonly verb: "replay" | "resume";
  /** What the dry run predicts, whichever action is selected; undefined if no dry run is offered. */
  readonly predicted: Order | string | undefined;
  readonly sub: ReactNode;
  /** Shown in place of the dry run to a user who lacks its permission. */
  readonly denial: ReactNode;
  /** A further action, between the dry run and the form. */
  readonly alternative: ReactNode;
  readonly renderForm: ((reasonRef: Ref<HTMLTextAreaElement>) => ReactNode) | undefined;
}) {
  const { letter, command, verb, predicted, sub, denial, alternative, renderForm } = props;
  const { dry, real } = command;
  const { resolvedAt } = letter;
  const isOpen = resolvedAt === null;
  const [wasOpen] = useState(isOpen); // remembered so that the card does not move when its replay succeeds
  const reason = useRef<HTMLTextAreaElement>(null);
  const run = () => command.dryRun(predicted);
  useOnceFor(isOpen && predicted ? letter.id : undefined, run);
  useKeys(
    predicted
      ? [
          { keys: "d", label: "dry run", group: "Dead letter", run },
          {
            keys: "r",
            label: `${verb}…`,
            group: "Dead letter",
            run: () => reason.current?.focus(),
          },
        ]
      : [],
  );
  // The prediction of a dry run that was requested before the dead letter was resolved no longer applies.
  const showsResolution =
    !isOpen &&
    (!predicted ||
      !dry.order ||
      (dry.answer !== undefined && dry.answer.requestedAt <= resolvedAt));
  return (
    <Card
      label="Replay"
      className={cx("flex min-h-0 flex-col overflow-hidden", wasOpen && FIRST_WHEN_STACKED)}
    >
      <CardHeader title="Dry run" sub={!showsResolution && sub}>
        {predicted && (
          <Button
            size="sm"
            glyph="flask"
            onClick={run}
            disabled={(dry.isRunning && !dry.answer) || typeof predicted === "string"}
          >
            {dry.answer ? "Run again" : "Run"}
          </Button>
        )}
      </CardHeader>
      <ScrollArea className="min-h-0 flex-1 overflow-y-auto -outline-offset-2">
        {denial ||
          (showsResolution ? (
            <Resolved letter={letter} family={props.family} />
          ) : (
            <RunView command={command} run="dry" waiting={letter.waiting} />
          ))}
      </ScrollArea>
      {alternative && (
        <div className="flex-none border-t border-line px-3.5 py-2">{alternative}</div>
      )}
      {renderForm && (isOpen || real.order) && (
        <section
          {...command.outcomeProps}
          aria-label="Replay or resolve"
          className="flex flex-none flex-col gap-2.5 border-t border-line bg-surface-2 px-3.5 pt-3 pb-3.5"
        >
          {renderForm(reason)}
        </section>
      )}
    </Card>
  );
}
