/**
 * The channel for new deliveries. Its payload is the project's name, as on `COMMANDS_CHANNEL` and `WORKERS_CHANNEL`.
 */
export const WORK_CHANNEL = "sagascope_work";
/** The channel for new operator commands. */
export const COMMANDS_CHANNEL = "sagascope_commands";
/** The channel that announces that a project's workers joined, left or released shards. */
export const WORKERS_CHANNEL = "sagascope_workers";
/** The channel that announces hints for pending calls. Its payload is the project's name. */
export const HINTS_CHANNEL = "sagascope_hints";
/** The channel for new events that need feed positions. The payload is the topic. */
export const FEED_CHANNEL = "sagascope_feed";
/** The channel for changes to data that the console shows. The payload is a best-effort summary of what changed. */
export const CHANGE_CHANNEL = "sagascope_change";
