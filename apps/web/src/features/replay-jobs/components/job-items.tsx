import { workLabel } from "@sagascope/core/internal/sagas";
import { isInstanceJob } from "@/components/jobs/instance-job-format.ts";
import {
  itemDetails,
  type Job,
  type JobItemsTab,
  jobItemBadge,
  jobItemFilterOptions,
} from "@/components/jobs/job-format.ts";
import { formatCount } from "@/lib/format-number.ts";
import { useRowKeys } from "@/lib/keys/use-row-keys.ts";
import { paths } from "@/lib/paths.ts";
import { isWatched } from "@/lib/send-status-styles.ts";
import { useHeldList } from "@/lib/use-held-list.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { Card } from "@/ui/card.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { HeldList } from "@/ui/held-list.tsx";
import { Link } from "@/ui/link.tsx";
import { PageButtons } from "@/ui/page-buttons.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { TONE_TEXT } from "@/ui/state-table.ts";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";

type Item = RouterOutputs["replayJobs"]["items"][number];

const PAGE_ROWS = 100;
const REFRESH_MS = 1_000;
const WHICH = [
  "all",
  "notThrough",
  "succeeded",
  "failed",
  "failedAgain",
  "held",
  "skipped",
  "open",
  "waiting",
];

/** The outcome of each item. The filter and page are stored in the URL. */
export function JobItems({ job }: { readonly job: Job }) {
  const trpc = useTRPC();
  const url = useUrlParams();
  const which = (WHICH.find((value) => value === url.get("which")) ?? "all") as JobItemsTab;
  const after = Math.max(0, Math.trunc(Number(url.get("after") ?? 0)) || 0);
  const query = useLiveQuery(
    trpc.replayJobs.items.queryOptions(
      { id: job.id, which, afterOrdinal: after, limit: PAGE_ROWS },
      { placeholderData: (old) => old },
    ),
    { deadLetters: true },
    { intervalMs: REFRESH_MS, pollWhile: (items) => items.some(isWatched) },
  );
  const { rows, hold } = useHeldList(query, {
    rowsOf: (items) => items,
    idOf: (item) => String(item.ordinal),
    hasMore: (items) => items.length === PAGE_ROWS,
  });
  const keys = useRowKeys(rows.map((item) => ({ id: String(item.ordinal), href: hrefOf(item) })));
  const last = rows.length === PAGE_ROWS ? rows.at(-1)?.ordinal : undefined;
  return (
    <Card
      label={isInstanceJob(job) ? "Instances" : "Dead letters"}
      className="flex min-h-96 flex-col overflow-hidden drawer:min-h-0"
    >
      <div className="flex flex-none items-center gap-2 overflow-x-auto border-b border-line px-2.5 py-1.5">
        <Segmented
          label="Filter by status"
          value={which}
          options={jobItemFilterOptions(job, which)}
          onChange={(value) =>
            url.set({ which: value === "all" ? undefined : value, after: undefined }, "push")
          }
        />
      </div>
      <QueryView query={query} what="dead letters" consequence="The job is unaffected." rows={10}>
        {() =>
          rows.length > 0 ? (
            <HeldList hold={hold}>
              <div className="min-h-0 flex-1 overflow-auto">
                <ItemTable items={rows} job={job} rowProps={keys.rowProps} onSelect={keys.select} />
              </div>
            </HeldList>
          ) : (
            <EmptyState
              title={
                isInstanceJob(job)
                  ? "No matching instances in this job."
                  : "No matching dead letters in this job."
              }
              because="filtered"
            >
              {after > 0 ? "No more results." : "Choose another filter above."}
            </EmptyState>
          )
        }
      </QueryView>
      {(after > 0 || last !== undefined) && (
        <div className="flex flex-none items-center justify-end gap-2 border-t border-line bg-surface-2 px-3.5 py-2 text-12 text-ink-3">
          <span>{formatCount(rows.length)} shown</span>
          <PageButtons url={url} labels={[after > 0 && "First", "Next"]} next={last} />
        </div>
      )}
    </Card>
  );
}

function ItemTable(props: {
  readonly items: readonly Item[];
  readonly job: Job;
  readonly rowProps: (id: string) => { readonly "data-row": string; readonly selected: boolean };
  readonly onSelect: (id: string) => void;
}) {
  const { items, job, rowProps, onSelect } = props;
  const hasTypes = items.some(({ eventType }) => eventType);
  return (
    <Table caption={isInstanceJob(job) ? "Instances in the job" : "Dead letters in the job"}>
      <TableHead sticky>
        <Th end className="max-narrow:hidden">
          No.
        </Th>
        <Th>{isInstanceJob(job) ? "Subject" : "Dead letter"}</Th>
        {hasTypes && <Th className="max-narrow:hidden">Type</Th>}
        <Th className="max-narrow:hidden">
          {isInstanceJob(job) ? "Machine" : consumerHeading(items)}
        </Th>
        <Th>Outcome</Th>
        <Th className="max-narrow:hidden">Details</Th>
      </TableHead>
      <tbody>
        {items.map((item) => {
          const id = String(item.ordinal);
          return (
            <Tr key={id} {...rowProps(id)} onClick={() => onSelect(id)}>
              <ItemCells item={item} job={job} hasTypes={hasTypes} />
            </Tr>
          );
        })}
      </tbody>
    </Table>
  );
}

function consumerHeading(items: readonly Item[]): string {
  if (!items.some(({ source }) => source === "external")) return "Consumer";
  return items.every(({ source }) => !source || source === "external")
    ? "Source"
    : "Consumer or source";
}

function ItemCells(props: { readonly item: Item; readonly job: Job; readonly hasTypes: boolean }) {
  const { item, job, hasTypes } = props;
  const { ordinal, letterId, subject, machineId, consumer, eventType } = item;
  const type = workLabel(eventType ?? "");
  const why = itemDetails(item);
  const { label, tone } = jobItemBadge(item, job);
  return (
    <>
      <Td end className="text-ink-3 max-narrow:hidden">
        {formatCount(ordinal)}
      </Td>
      <Td className="max-w-44 truncate">
        {subject === null ? (
          <span className="mono text-ink-3">{letterId}, deleted</span>
        ) : (
          <Link href={hrefOf(item)} className="mono font-strong hover:underline">
            {subject || "(no subject)"}
          </Link>
        )}
      </Td>
      {hasTypes && (
        <Td className="mono max-w-48 truncate text-ink-2 max-narrow:hidden" title={type}>
          {type}
        </Td>
      )}
      <Td className="max-w-36 truncate max-narrow:hidden">
        {machineId && subject !== null ? (
          <Link href={paths.instance(machineId, subject)} className="link mono">
            {machineId}
          </Link>
        ) : (
          <span className="text-ink-3">{consumer}</span>
        )}
      </Td>
      <Td className={`${TONE_TEXT[tone]} max-narrow:py-1.5 max-narrow:whitespace-normal`}>
        {label}
        {why && <span className="block wrap-anywhere text-ink-2 narrow:hidden">{why}</span>}
      </Td>
      <Td className="w-full max-w-0 text-ink-2 max-narrow:hidden" title={why}>
        <span className="my-1 line-clamp-3 whitespace-normal wrap-anywhere">{why}</span>
      </Td>
    </>
  );
}

function hrefOf({ letterId, machineId, subject }: Item): string {
  return letterId === ""
    ? paths.instance(machineId ?? "", subject ?? "")
    : paths.deadLetter(letterId);
}
