"use client";

import { useState } from "react";
import { cx } from "@/lib/cx.ts";
import { useHasPermission, useIsLimitedRole } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { PauseDialog, ResumeDialog } from "./service-dialogs.tsx";
import { type Service, useServices } from "./use-services.ts";

/** The buttons of the service with this target, such as `service:booking/hotel`. */
export function TargetButtons(props: { readonly project: string; readonly target: string }) {
  const service = useServices().data?.find(
    ({ project, target }) => project === props.project && target === props.target,
  );
  return service ? <ServiceButtons service={service} /> : null;
}

/** Pause and Resume with their dialogs. It is empty for a user who may not pause the service. */
export function ServiceButtons({
  service,
  className,
}: {
  readonly service: Service;
  readonly className?: string;
}) {
  const { name, machineId, pause } = service;
  const [dialog, setDialog] = useState<"pause" | "resume">();
  const mayOperate = useHasPermission("operate");
  const isLimited = useIsLimitedRole();
  if (!mayOperate || (isLimited && machineId === null)) return null;
  const close = (): void => setDialog(undefined);
  return (
    <div className={cx("flex justify-end gap-1.5 whitespace-normal text-left", className)}>
      <Button
        size="sm"
        aria-label={pause ? `Edit pause of ${name}` : `Pause ${name}`}
        onClick={() => setDialog("pause")}
      >
        {pause ? "Edit pause" : "Pause"}…
      </Button>
      {pause && (
        <Button size="sm" aria-label={`Resume ${name}`} onClick={() => setDialog("resume")}>
          Resume…
        </Button>
      )}
      {dialog === "pause" && <PauseDialog service={service} onClose={close} />}
      {dialog === "resume" && <ResumeDialog service={service} onClose={close} />}
    </div>
  );
}
