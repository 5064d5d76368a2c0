"use client";

import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { paths } from "@/lib/paths.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import type { Rule } from "./alert-format.ts";
import { AlertsCard } from "./components/alerts-card.tsx";
import { EvaluationStatus, isEvaluated } from "./components/evaluation-status.tsx";
import { RuleDialog } from "./components/rule-dialog.tsx";
import { RulesCard } from "./components/rules-card.tsx";
import { SealedChannelsNote } from "./components/sealed-channels-note.tsx";
import { UndeliveredNote } from "./components/undelivered-note.tsx";

/** Matches the interval at which alert rules are evaluated and notifications are sent. */
const REFRESH_MS = 5_000;

export function AlertsPage() {
  const trpc = useTRPC();
  const mayEdit = useMe().data?.permissions.includes("administer");
  const [edited, setEdited] = useState<Rule | "new">();
  const alerts = useQuery(
    trpc.alerts.list.queryOptions(undefined, { refetchInterval: REFRESH_MS }),
  );
  const rules = useLiveQuery(trpc.alerts.rules.queryOptions(), { audit: true });
  return (
    <>
      <PageTitle
        title="Alerts"
        actions={
          mayEdit && (
            <>
              <ButtonLink href={paths.alertChannels()}>Channels</ButtonLink>
              <Button kind="solid" glyph="plus" onClick={() => setEdited("new")}>
                New rule
              </Button>
            </>
          )
        }
      >
        {alerts.data && <EvaluationStatus watch={alerts.data.watch} at={alerts.data.at} />}
      </PageTitle>
      <UndeliveredNote channels={alerts.data?.undelivered ?? []} />
      <SealedChannelsNote channels={rules.data?.flatMap(({ channels }) => channels) ?? []} />
      <QueryView query={alerts} what="alerts" consequence="There may be active alerts." rows={6}>
        {(list) => (
          <>
            <AlertsCard
              title="Active"
              alerts={list.open}
              leftOut={list.openLeftOut}
              {...describeEmptyAlerts(rules.data, isEvaluated(list.watch.evaluatedAt, list.at))}
              checkedAt={list.watch.evaluatedAt}
            />
            <QueryView
              query={rules}
              what="rules"
              consequence="Existing rules still apply."
              rows={4}
            >
              {(all) => <RulesCard rules={all} onEdit={mayEdit ? setEdited : undefined} />}
            </QueryView>
            <AlertsCard
              title="History"
              isMonitored={false}
              alerts={list.past}
              leftOut={0}
              empty="No past alerts."
            />
          </>
        )}
      </QueryView>
      <RuleDialog edited={edited} onClose={() => setEdited(undefined)} />
    </>
  );
}

/**
 * Chooses the text for an empty list of active alerts. An empty list is good news only while enabled rules are being
 * evaluated.
 */
function describeEmptyAlerts(
  rules: readonly Rule[] | undefined,
  isWatched: boolean,
): { readonly empty: string; readonly isMonitored: boolean } {
  const unmonitored = (empty: string) => ({ empty, isMonitored: false });
  if (rules === undefined) return unmonitored("No active alerts.");
  if (rules.length === 0) return unmonitored("Nothing is monitored: there are no rules.");
  if (!rules.some(({ enabled }) => enabled))
    return unmonitored("Nothing is monitored: all rules are disabled.");
  return isWatched
    ? { empty: "No active alerts.", isMonitored: true }
    : unmonitored("Alert status is unknown until the rules are evaluated again.");
}
