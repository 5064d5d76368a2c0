/**
 * Styles for the replay status of an imported message. None is green, because none proves that the service handled the
 * message.
 */
export const SEND_STATUS_STYLES = {
  sent: { tone: "teal", glyph: "st-waiting" },
  "not-seen-again": { tone: "plain", glyph: "info" },
  "failed-again": { tone: "red", glyph: "st-failed" },
} as const;

/** Whether a replay's status can change just because time passes. No notification is sent for such a change. */
export function isWatched({ replay }: { readonly replay?: { readonly state: string } }): boolean {
  return replay !== undefined && replay.state !== "failed-again";
}
