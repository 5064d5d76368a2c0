import { FormDialog } from "@/components/form-dialog.tsx";
import { type RouterInputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { describeScheduleTarget, type Schedule } from "../schedules.ts";
import { Prediction } from "./prediction.tsx";

/** A schedule and the action that the operator selected for it. */
export interface ScheduleChoice {
  readonly schedule: Schedule;
  readonly action: RouterInputs["pipes"]["actOnSchedule"]["action"];
}

const VERBS = { pause: "Pause", resume: "Resume", run: "Run now" } as const;

export function ScheduleDialog(props: ScheduleChoice & { readonly onClose: () => void }) {
  const { schedule, action, onClose } = props;
  const { project, name } = schedule;
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.pipes.pathFilter());
  const act = useMutation(
    trpc.pipes.actOnSchedule.mutationOptions({ onSuccess: () => refresh().then(onClose) }),
  );
  const effects = {
    pause: "Occurrences are skipped until the schedule is resumed. Runs in flight continue.",
    resume: "The schedule continues with its next occurrence. Skipped occurrences are not run.",
    run: `Adds a run that ${describeScheduleTarget(schedule)}, with the current time as scheduledFor. It does not replace an occurrence.`,
  };
  return (
    <FormDialog
      label={`${VERBS[action]}: ${name}`}
      onClose={onClose}
      mutations={[act]}
      needsReason
      isDangerous
      verb={VERBS[action]}
      onSubmit={({ reason }) => act.mutate({ project, name, action, reason })}
    >
      <Prediction command={`sagascope schedules ${action} ${project}/${name} --reason …`}>
        {effects[action]}
      </Prediction>
    </FormDialog>
  );
}
