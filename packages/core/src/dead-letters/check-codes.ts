// Browser-safe.

/** The code of each check in a report, by its display name. A name may be reworded; a code never changes. */
const CHECK_CODES = {
  Answer: "answer",
  Cancellation: "cancellation",
  Child: "child",
  Compensation: "compensation",
  Consumers: "consumers",
  "Dead letter": "dead_letter",
  Destination: "destination",
  "Earlier compensation": "earlier_compensation",
  "Earlier send": "earlier_send",
  Duplicate: "duplicate",
  Edit: "edit",
  Entry: "entry",
  Event: "event",
  Evidence: "evidence",
  Failure: "failure",
  Inbox: "inbox",
  Instance: "instance",
  "Key age": "key_age",
  "Last step": "last_step",
  "Later success": "later_success",
  Lookup: "lookup",
  Message: "message",
  "Not compensated": "not_compensated",
  "Old key": "old_key",
  "Older chart": "older_chart",
  "Open request": "open_request",
  Order: "order",
  Original: "original",
  "Original call": "original_call",
  Parent: "parent",
  Pause: "pause",
  "Pending call": "pending_call",
  Pivot: "pivot",
  "Published events": "published_events",
  Reason: "reason",
  Repeat: "repeat",
  "Repeated call": "repeated_call",
  Request: "request",
  Retry: "retry",
  Revision: "revision",
  Role: "role",
  Route: "route",
  "Running call": "running_call",
  Saga: "saga",
  "Same message": "same_message",
  "Service call": "service_call",
  Status: "status",
  Step: "step",
  Store: "store",
  Structure: "structure",
  Target: "target",
  "Undo window": "undo_window",
  "Unknown outcome": "unknown_outcome",
  Version: "version",
  Wait: "wait",
} as const;

export type CheckName = keyof typeof CHECK_CODES;
export type CheckCode = (typeof CHECK_CODES)[CheckName];

/** A check's code. A report that an earlier release stored has only names. */
export function checkCodeOf(check: {
  readonly name: string;
  readonly code?: string;
}): CheckCode | undefined {
  return (check.code as CheckCode | undefined) ?? CHECK_CODES[check.name as CheckName];
}
