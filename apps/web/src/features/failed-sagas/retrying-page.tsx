"use client";

import { useState } from "react";
import { NextAttempt } from "@/components/next-attempt.tsx";
import { describeRetryGroup } from "@/lib/failure-words.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useHasPermission } from "@/trpc/use-me.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { Link } from "@/ui/link.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { GroupDryRun } from "./group-dry-run.tsx";
import { GroupRow } from "./group-row.tsx";

const REFRESH_MS = 2_000;

type RetryGroup = RouterOutputs["failedSagas"]["retrying"]["groups"][number];

/** Lists retrying instances, grouped by step and error. */
export function RetryingPage() {
  const query = useLiveQuery(
    useTRPC().failedSagas.retrying.queryOptions({}),
    { anyInstance: true },
    // No notification is sent when an attempt starts.
    { intervalMs: REFRESH_MS, pollWhile: ({ groupCount }) => groupCount > 0 },
  );
  const { rows, hold } = useHeldList(query, {
    rowsOf: ({ groups }) => groups,
    idOf: ({ fingerprint }) => fingerprint,
    hasMore: ({ groups, groupCount }) => groupCount > groups.length,
  });
  const mayOperate = useHasPermission("operate");
  const [chosen, setChosen] = useState<RetryGroup>();
  const { data } = query;
  return (
    <>
      <PageTitle
        title="Retrying"
        sub={
          data && data.instanceCount > 0
            ? `${data.isTruncated ? "At least " : ""}${formatPlural(data.instanceCount, "instance")}, in ${formatPlural(data.groupCount, "group")} by step and error.`
            : "Grouped by step and error."
        }
      />
      <Card label="Retrying" className="flex min-h-0 flex-1 flex-col">
        <QueryView query={query} what="retries" consequence="Retries are unaffected." rows={6}>
          {({ groups, groupCount }) =>
            rows.length > 0 ? (
              <HeldList hold={hold}>
                <ul className="min-h-0 flex-1 overflow-auto">
                  {rows.map((group) => (
                    <RetryRow
                      key={group.fingerprint}
                      group={group}
                      onRetry={mayOperate ? () => setChosen(group) : undefined}
                    />
                  ))}
                </ul>
                {groupCount > groups.length && (
                  <p className="px-3.5 py-2 text-12 text-ink-3">
                    Only the largest groups are listed.
                  </p>
                )}
              </HeldList>
            ) : (
              <EmptyState
                title="No instance is retrying."
                checkedAt={new Date(query.dataUpdatedAt)}
              >
                An instance is listed here from a call’s first failure until the call succeeds or
                stops retrying.
              </EmptyState>
            )
          }
        </QueryView>
      </Card>
      <Dialog open={chosen !== undefined} onClose={() => setChosen(undefined)} label="Retry now">
        {chosen && (
          <GroupDryRun selection={{ ...filterOf(chosen), action: { kind: "retry" } }}>
            <p>
              <b className="font-strong">{describeRetryGroup(chosen)}</b>: {chosen.error}
            </p>
            <p className="text-ink-2">
              Each makes its next attempt without waiting for its backoff. The attempt counts, so
              fix the cause first. The job pauses if its canary fails again.
            </p>
          </GroupDryRun>
        )}
      </Dialog>
    </>
  );
}

function RetryRow({
  group,
  onRetry,
}: {
  readonly group: RetryGroup;
  readonly onRetry: (() => void) | undefined;
}) {
  return (
    <GroupRow
      id={group.fingerprint}
      title={group.error}
      summary={`${describeRetryGroup(group)}.`}
      example={
        <>
          Longest wait:{" "}
          <Link href={paths.instance(group.machineId, group.subject)} className="mono underline">
            {group.subject}
          </Link>
          , <NextAttempt retry={group} />
        </>
      }
    >
      <ButtonLink href={paths.instances(filterOf(group))} className="min-w-28">
        {formatPlural(group.count, "instance")}
      </ButtonLink>
      {onRetry && (
        <Button glyph="replay" onClick={onRetry}>
          Retry now…
        </Button>
      )}
    </GroupRow>
  );
}

function filterOf({ machineId, fingerprint }: RetryGroup): Record<"machine" | "retrying", string> {
  return { machine: machineId, retrying: fingerprint };
}
