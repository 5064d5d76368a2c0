/** New deliveries. The payload is the project's name, as for the next two channels. */
export const WORK_CHANNEL = "sagascope_work";
/** New operator commands. */
export const COMMANDS_CHANNEL = "sagascope_commands";
/** A project's workers joined, left or released shards. */
export const WORKERS_CHANNEL = "sagascope_workers";
/** New events to number on a topic that feeds read. The payload is the topic. */
export const FEED_CHANNEL = "sagascope_feed";
/** Data that the console shows has changed. The payload summarizes what, on a best-effort basis. */
export const CHANGE_CHANNEL = "sagascope_change";
