"use client";

import { type Job, jobStatusBadge, jobTitle, sharesOf } from "@/components/jobs/job-format.ts";
import { causeText } from "@/components/jobs/job-words.ts";
import { formatCount } from "@/lib/format-number.ts";
import { countFinishedItems } from "@/lib/job-start.ts";
import { useRowKeys } from "@/lib/keys/use-row-keys.ts";
import { paths } from "@/lib/paths.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { ToneChip } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { Link } from "@/ui/link.tsx";
import { Distribution } from "@/ui/meter.tsx";
import { PageButtons } from "@/ui/page-buttons.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { ApprovalRequests } from "./components/approval-requests.tsx";

const PAGE_ROWS = 50;
const REFRESH_MS = 500;

const SHOWN = [
  { value: "unfinished", label: "Unfinished" },
  { value: "real", label: "All jobs" },
  { value: "all", label: "With dry runs" },
] as const;

/** Lists bulk jobs, newest first. */
export function JobsPage() {
  const trpc = useTRPC();
  const url = useUrlParams();
  const afterId = url.get("after");
  const show = SHOWN.find(({ value }) => value === url.get("show"))?.value ?? "real";
  const query = useLiveQuery(
    trpc.replayJobs.list.queryOptions(
      { afterId, limit: PAGE_ROWS, only: show === "all" ? undefined : show },
      { placeholderData: (old) => old },
    ),
    { deadLetters: true },
    { intervalMs: REFRESH_MS, pollWhile: (jobs) => jobs.some(({ waitsUntil }) => waitsUntil) },
  );
  const { rows, hold } = useHeldList(query, {
    rowsOf: (jobs) => jobs,
    idOf: (job) => job.id,
    hasMore: (jobs) => jobs.length === PAGE_ROWS,
  });
  const keys = useRowKeys(rows.map(({ id }) => ({ id, href: paths.replayJob(id) })));
  const lastId = rows.length === PAGE_ROWS ? rows.at(-1)?.id : undefined;
  return (
    <>
      <PageTitle
        title="Jobs"
        actions={
          <Segmented
            label="Show"
            options={SHOWN}
            value={show}
            onChange={(next) => url.set({ show: next, after: undefined }, "push")}
          />
        }
      />
      <ApprovalRequests />
      <Card label="Replay jobs" className="flex min-h-0 flex-1 flex-col overflow-hidden">
        <QueryView
          query={query}
          what="replay jobs"
          consequence="Running jobs are unaffected."
          rows={10}
        >
          {() =>
            rows.length > 0 ? (
              <HeldList hold={hold}>
                <div className="min-h-0 flex-1 overflow-auto">
                  <JobTable jobs={rows} rowProps={keys.rowProps} onSelect={keys.select} />
                </div>
              </HeldList>
            ) : afterId !== undefined ? (
              <EmptyState
                title="No older results."
                because="filtered"
                action={
                  <Button onClick={() => url.set({ after: undefined }, "push")}>
                    Back to the newest
                  </Button>
                }
              />
            ) : (
              <EmptyState
                title={
                  show === "unfinished" ? "No job is running or paused." : "No replay jobs yet."
                }
                checkedAt={new Date(query.dataUpdatedAt)}
                action={<ButtonLink href={paths.deadLetters()}>Dead letters</ButtonLink>}
              >
                Select dead letters to start a bulk dry run, replay or resolution.
              </EmptyState>
            )
          }
        </QueryView>
        {(afterId !== undefined || lastId !== undefined) && (
          <div className="flex flex-none items-center justify-end gap-2 border-t border-line bg-surface-2 px-3.5 py-2 text-12 text-ink-3">
            <PageButtons
              url={url}
              labels={[afterId !== undefined && "Newest", "Older"]}
              next={lastId}
            />
          </div>
        )}
      </Card>
    </>
  );
}

function JobTable(props: {
  readonly jobs: readonly Job[];
  readonly rowProps: (id: string) => { readonly "data-row": string; readonly selected: boolean };
  readonly onSelect: (id: string) => void;
}) {
  return (
    <Table caption="Replay jobs">
      <TableHead sticky>
        <Th>Job</Th>
        <Th>Status</Th>
        <Th className="w-56">Progress</Th>
        <Th className="max-narrow:hidden">Reason</Th>
        <Th className="max-drawer:hidden">By</Th>
        <Th end className="max-narrow:hidden">
          Started
        </Th>
      </TableHead>
      <tbody>
        {props.jobs.map((job) => (
          <Tr key={job.id} {...props.rowProps(job.id)} onClick={() => props.onSelect(job.id)}>
            <JobCells job={job} />
          </Tr>
        ))}
      </tbody>
    </Table>
  );
}

function JobCells({ job }: { readonly job: Job }) {
  const { tone, glyph, label } = jobStatusBadge(job);
  return (
    <>
      <Td className="py-1.5 whitespace-normal wrap-anywhere">
        <Link href={paths.replayJob(job.id)} className="font-strong hover:underline">
          {jobTitle(job)}
        </Link>
        <span className="line-clamp-2 text-12 text-ink-2">{causeText(job)}</span>
      </Td>
      <Td>
        <span className="flex items-center gap-2">
          <ToneChip tone={tone} glyph={glyph}>
            {label}
          </ToneChip>
          {job.state === "paused" && (
            <span
              className="max-w-56 truncate text-ink-2 max-narrow:hidden"
              title={job.why ?? undefined}
            >
              {job.why}
            </span>
          )}
        </span>
      </Td>
      <Td>
        <span className="block text-11 text-ink-3 max-narrow:whitespace-normal">
          {formatCount(countFinishedItems(job))} of {formatCount(job.letters)}
          {job.failed > 0 && (
            <b className="font-strong text-red"> {formatCount(job.failed)} failed</b>
          )}
          {(job.failedAgain ?? 0) > 0 && (
            <b className="font-strong text-red">
              {" "}
              {formatCount(job.failedAgain ?? 0)} failed again
            </b>
          )}
        </span>
        <Distribution shares={sharesOf(job)} />
      </Td>
      <Td
        className="max-w-64 truncate text-ink-2 max-narrow:hidden"
        title={job.reason ?? undefined}
      >
        {job.reason ?? <span className="text-ink-3">nothing is changed</span>}
      </Td>
      <Td className="max-w-44 truncate text-ink-2 max-drawer:hidden" title={job.actor}>
        {job.actor}
      </Td>
      <Td end className="text-ink-3 max-narrow:hidden">
        <Time at={job.createdAt} />
      </Td>
    </>
  );
}
