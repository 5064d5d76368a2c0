"use client";
import { use, useEffect, useState } from "react";
import type { InstanceProgress, StepStatus } from "sagascope/client/postgres";
import type { subscription } from "../../../sagas/subscription.ts";

type Progress = InstanceProgress<typeof subscription>;

const STEPS: Record<Progress["steps"][number]["name"], string> = {
  charge: "Charge the first month",
  openAccount: "Open your account",
  activate: "Activate the subscription",
  refundPeriod: "14 days to change your mind",
};

const STEP_STATUSES: Record<StepStatus, string> = {
  not_started: "Not started",
  running: "In progress",
  waiting: "In progress",
  pending: "In progress",
  retrying: "Trying again",
  paused: "Delayed",
  succeeded: "Done",
  skipped: "Not needed",
  failed: "Failed",
  stopped: "Stopped",
  compensating: "Undoing",
  compensated: "Undone",
  compensation_failed: "Not undone yet",
};

function headingOf({ status, shownStatus, step }: Progress): string {
  if (shownStatus === "completed" || step === "refundPeriod") return "You are subscribed";
  if (shownStatus === "cancelled") return "Your subscription is cancelled";
  if (shownStatus === "compensated") return "We could not set up your subscription";
  if (status !== "active") return "Please contact our support";
  return step ? "Setting up your subscription" : "Ending your subscription";
}

export default function ProgressPage({ params }: { params: Promise<{ id: string }> }) {
  const { id } = use(params);
  const [progress, setProgress] = useState<Progress | "unavailable">();

  useEffect(() => {
    const events = new EventSource(`/subscriptions/${id}/progress`);
    const fail = () => {
      setProgress("unavailable");
      events.close();
    };
    events.onmessage = ({ data }) => {
      const next: Progress = JSON.parse(data);
      setProgress(next);
      if (next.status !== "active") events.close(); // or the browser reconnects
    };
    events.addEventListener("failure", fail);
    // The browser reconnects after a lost connection, but not after an error status such as 404.
    events.onerror = () => events.readyState === EventSource.CLOSED && fail();
    return () => events.close();
  }, [id]);

  if (progress === undefined) return <p>Loading…</p>;
  if (progress === "unavailable") return <h1>We cannot show this subscription</h1>;
  const cancel = () => fetch(`/subscriptions/${id}`, { method: "DELETE" });
  return (
    <div aria-live="polite">
      <h1>{headingOf(progress)}</h1>
      <ol>
        {progress.steps.map(({ name, status }) => (
          <li key={name} data-status={status}>
            {STEPS[name]} <span>{STEP_STATUSES[status]}</span>
          </li>
        ))}
      </ol>
      {progress.step === "refundPeriod" && (
        <button type="button" onClick={cancel}>
          Cancel and refund
        </button>
      )}
    </div>
  );
}
