import type { ReactNode } from "react";
import { DifferingStatus } from "@/components/overall-status.tsx";
import { StatusCaveat } from "@/components/saga/status-caveat.tsx";
import { paths } from "@/lib/paths.ts";
import { useCopy } from "@/lib/use-copy.ts";
import { versionSuffix } from "@/lib/version-words.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Chip } from "@/ui/chip.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { StatusBadge } from "@/ui/status-badge.tsx";
import { Time } from "@/ui/time.tsx";
import type { ActionPreview } from "../action-preview.ts";
import { ActButton } from "../actions/act-button.tsx";
import type { Moment } from "../instance.ts";

export function InstanceTitle(props: {
  readonly moment: Moment;
  /** The instance's current state. Actions always apply to it, even while a past step is viewed. */
  readonly now: Moment;
  /** Whether the copied link opens the viewed step of the history. */
  readonly linksToStep: boolean;
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}) {
  const { moment, now, renderPreview } = props;
  const { instance } = moment;
  const { machineId, subject, version, startedAt } = instance;
  return (
    <PageTitle
      title={subject}
      mono
      sub={
        <>
          started <Time at={startedAt} show="moment" />, <Time at={startedAt} show="age" />
        </>
      }
      actions={
        <>
          <CopyLink instance={instance} step={props.linksToStep ? moment.step : undefined} />
          <ButtonLink href={paths.compare({ a: `${machineId}/${subject}` })} glyph="instances">
            Compare…
          </ButtonLink>

          <ActButton
            moment={now}
            pastRevision={moment.isLive ? undefined : moment.step?.revision}
            renderPreview={renderPreview}
          />
        </>
      }
    >
      <Chip mono>
        {machineId}
        {versionSuffix(version)}
      </Chip>
      <StatusBadge of={instance} />
      {instance.undo && <Chip>undo after completion</Chip>}
      <StatusCaveat instance={instance} />
      {moment.isLive && <DifferingStatus subject={subject} machineId={machineId} />}
    </PageTitle>
  );
}

/** Copies a link to the viewed step. The link names the step even in the live view, whose own URL does not. */
function CopyLink({ instance, step }: Pick<Moment, "instance" | "step">) {
  const { state, copy } = useCopy();
  const copyLink = () => {
    const { machineId, subject } = instance;
    const path = paths.instance(machineId, subject, { rev: step?.revision });
    return copy(new URL(path, window.location.origin).href);
  };
  const labels = {
    idle: step ? `Copy link to revision ${step.revision}` : "Copy link",
    copied: "Link copied",
    failed: "Copy failed",
  } as const;
  return (
    <Button
      glyph={state === "copied" ? "check" : state === "failed" ? "x" : "link"}
      onClick={() => void copyLink()}
      aria-live="polite"
    >
      {labels[state]}
    </Button>
  );
}
