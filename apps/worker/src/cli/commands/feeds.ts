import type { FeedHolder, FeedView } from "@sagascope/core/internal";
import { ageText } from "../age-text.ts";
import { parseInstantOption } from "../arguments.ts";
import { NEEDS_YES, REASON, requireReason } from "../ask-worker.ts";
import type { FeedTarget, OperatorClient } from "../client/operator-client.ts";
import { CLIENT_OPTIONS, withClient } from "../client/with-client.ts";
import { defineCommand } from "../command.ts";
import { NotFoundError, UsageError } from "../errors.ts";
import { flag, text } from "../options.ts";
import { tableText } from "../table-text.ts";

const POSITION = /^\d{1,19}$/;
const DATE = /^\d{4}-\d\d-\d\d/;

const CHANGE_OPTIONS = {
  reason: REASON,
  yes: flag("confirm the change"),
  project: text("required if several projects have a feed with this name"),
};

export const feedsList = defineCommand({
  summary: "List feeds with each partition's position, leader and errors.",
  usage: "[--project NAME]",
  options: { ...CLIENT_OPTIONS, project: text("filter by project") },
  run: async (invocation) => {
    const project = invocation.options.project;
    const { feeds, holders } = await withClient(invocation, async (client) => ({
      feeds: await client.listFeeds(project),
      holders: await client.listFeedHolders(),
    }));
    for (const holder of holders) invocation.output.note(holderText(holder));
    invocation.output.result({ count: feeds.length, feeds, holders }, feedsText(feeds));
  },
});

export const feedsMove = defineCommand({
  summary:
    "Move a feed's cursors. Events after the new position are delivered, including any already delivered.",
  usage: "FEED --to START --reason TEXT --yes [--project NAME]",
  arguments: ["FEED"],
  options: {
    ...CLIENT_OPTIONS,
    to: text(
      "earliest, latest, a position, or a time such as 2026-03-01T10:00:00Z; delivery resumes there",
    ),
    ...CHANGE_OPTIONS,
  },
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const { FEED: feed } = args;
    const to = readStart(options);
    const reason = readReason(options);
    const { project, moved } = await withClient(invocation, async (client) => {
      const owner = await findProject(client, feed, options);
      return { project: owner, moved: await client.moveFeed({ project: owner, feed, reason, to }) };
    });
    const from = moved.from.map((position) => position ?? "the beginning").join(", ");
    const target = moved.to === null ? "the beginning" : `after ${moved.to}`;
    output.result(
      { project, feed, ...moved },
      `feed ${project}/${feed}: from ${from} to ${target}`,
    );
  },
});

export const feedsDelete = defineCommand({
  summary: "Delete the cursors of a feed that is no longer declared.",
  usage: "FEED --reason TEXT --yes [--project NAME]",
  arguments: ["FEED"],
  options: { ...CLIENT_OPTIONS, ...CHANGE_OPTIONS },
  run: async (invocation) => {
    const { options, args, output } = invocation;
    const { FEED: feed } = args;
    const reason = readReason(options);
    const project = await withClient(invocation, async (client) => {
      const owner = await findProject(client, feed, options);
      await client.forgetFeed({ project: owner, feed, reason });
      return owner;
    });
    output.result({ project, feed, forgotten: true }, `feed ${project}/${feed} was deleted`);
  },
});

/** @throws {UsageError} if `--to` is missing or invalid */
export function readStart({ to }: { readonly to?: string }): FeedTarget {
  if (to === undefined) throw new UsageError("--to is missing");
  if (to === "earliest" || to === "latest") return to;
  if (POSITION.test(to)) return { position: to };
  if (DATE.test(to)) return { time: parseInstantOption("--to", to) };
  throw new UsageError(`--to must be earliest, latest, a position or a time, got '${to}'`);
}

/** @throws {UsageError} if `--reason` or `--yes` is missing */
export function readReason(options: { readonly reason?: string; readonly yes?: boolean }): string {
  const reason = requireReason(options);
  if (!options.yes) throw new UsageError(NEEDS_YES);
  return reason;
}

/** @throws {NotFoundError | UsageError} unless exactly one project has a feed with this name */
async function findProject(
  client: Pick<OperatorClient, "listFeeds">,
  feed: string,
  options: { readonly project?: string },
): Promise<string> {
  const views = await client.listFeeds(options.project);
  const named = views.filter(({ name }) => name === feed);
  const [project, ...others] = new Set(named.map((view) => view.project));
  if (project === undefined) throw new NotFoundError(`no feed '${feed}'`);
  if (others.length === 0) return project;
  const names = [project, ...others].join(", ");
  throw new UsageError(`projects ${names} have a feed '${feed}': choose one with --project`);
}

function feedsText(feeds: readonly FeedView[]): string {
  return tableText(
    ["FEED", "PARTITION", "TOPIC", "SINK", "POSITION", "BEHIND", "OLDEST", "LEADER", "STATE"],
    feeds.map((feed) => [
      `${feed.project}/${feed.name}`,
      feed.partitions === 1 ? "-" : `${feed.partition}/${feed.partitions}`,
      feed.topic,
      feed.target === null ? feed.sink : `${feed.sink} ${feed.target}`,
      feed.position ?? "-",
      String(BigInt(feed.behind) + BigInt(feed.notNumbered)),
      feed.oldestAt === null ? "-" : ageText(feed.now.getTime() - feed.oldestAt.getTime()),
      feed.leader ?? "-",
      stateText(feed),
    ]),
    "no feeds",
  );
}

function stateText(feed: FeedView): string {
  if (!feed.declared) return "no longer declared";
  if (feed.streamState !== "open") return "its topic is being sequenced";
  if (feed.lastError !== null) return `fails: ${feed.lastError.message}`;
  return feed.leader === null ? "no worker runs it" : "running";
}

function holderText({ topic, pid, application, openSince, now }: FeedHolder): string {
  const who = pid === null ? "a prepared transaction" : `process ${pid} (${application || "?"})`;
  const age =
    openSince === null ? "" : `, open for ${ageText(now.getTime() - openSince.getTime())}`;
  return `feeds of topic ${topic} wait for ${who}${age}`;
}
