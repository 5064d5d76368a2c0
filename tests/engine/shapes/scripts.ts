import type { Move } from "./moves.ts";
import type { Settings } from "./shop.ts";

const PAUSES = { pauses: true };
const SLOW = { isSlow: true };
const WALLET = { isSlow: true, hasWallet: true };

const OVERDUE: readonly Move[] = ["hold charges", "approve", "charges work"];
const LOST: readonly Move[] = ["lose charges", "approve", "charges work"];
const UNSHIPPED: readonly Move[] = ["shipping fails", "approve", "pack", "shipping works"];
const REFUND_OVERDUE: readonly Move[] = ["hold refunds", ...UNSHIPPED, "refunds work"];
const AGAIN: readonly Move[] = ["restart", "approve", "pack"];

/** By name: the settings, the moves, and the outcome of the plain call. */
export const SCRIPTS = {
  "an order is paid and delivered": [
    {},
    ["approve", "pack", "deliver"],
    "completed, paid 1, refunded 0, shipped 1",
  ],
  "a delivered order is undone twice": [
    {},
    ["approve", "pack", "deliver", "undo", "undo"],
    "cancelled, paid 0, refunded 1, shipped 0; undo refused",
  ],
  "the overdue refund of an undone order lands": [
    {},
    [
      "approve",
      "pack",
      "deliver",
      "hold refunds",
      "undo",
      "refunds work",
      "apply refund",
      "resume",
    ],
    "cancelled, paid 0, refunded 1, shipped 0",
  ],
  "a declined order is restarted": [
    {},
    ["decline charges", "approve", "charges work", ...AGAIN],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a refunded order is restarted": [
    {},
    [...UNSHIPPED, ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a recorded refund stops the order, which is cancelled": [
    {},
    ["approve", "record", "pack", "resume", "cancel", "resume"],
    "cancelled, paid 0, refunded 1, shipped 0; resume refused",
  ],
  "a refund is recorded at the top, and the order is cancelled": [
    {},
    ["approve", "record at the top", "cancel"],
    "cancelled, paid 0, refunded 1, shipped 0",
  ],
  "the refund of a kept charge is recorded, and the order is restarted": [
    {},
    ["decline refunds", ...UNSHIPPED, "skip refund as kept", "record", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a skipped refund lands after a recorded one": [
    SLOW,
    [...REFUND_OVERDUE, "skip refund as kept", "record", "apply refund"],
    "compensated, paid 0, refunded 2, shipped 0, unknown_outcome",
  ],
  "a recorded charge is made again after a rewind": [
    {},
    ["approve", "record", "rewind to approval", "approve", "shipping fails", "pack"],
    "compensated, paid 0, refunded 2, shipped 0",
  ],
  "a pending charge is asked for": [
    { isPatient: true },
    [...OVERDUE, "retry", "apply charge", "pack"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "an order is cancelled while its charge is pending": [
    { isPatient: true },
    [...OVERDUE, "cancel", "apply charge"],
    "cancelled, paid 0, refunded 1, shipped 0",
  ],
  "an order is terminated while its charge is pending": [
    { isPatient: true },
    [...OVERDUE, "terminate", "apply charge"],
    "cancelled, paid 1, refunded 0, shipped 0; terminate warned",
  ],
  "an overdue charge lands, and is undone": [
    {},
    [...OVERDUE, "apply charge", "replay", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "an overdue charge lands, and is kept": [
    {},
    [...OVERDUE, "apply charge", "answer kept", ...AGAIN],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "an overdue charge is refused": [
    {},
    [...OVERDUE, "refuse charge", "lookup", ...AGAIN],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a charge lands after the answer no-effect": [
    SLOW,
    [...OVERDUE, "answer no-effect", ...AGAIN, "apply charge"],
    "running, paid 2, refunded 0, shipped 1, unknown_outcome",
  ],
  "a paused charge is resumed": [
    { ...SLOW, ...PAUSES },
    [...LOST, "resume", "pack"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a paused charge is refused, and resumed": [
    PAUSES,
    [...OVERDUE, "refuse charge", "resume"],
    "compensated, paid 0, refunded 0, shipped 0",
  ],
  "a paused charge is refused, and skipped": [
    PAUSES,
    [...OVERDUE, "refuse charge", "skip", "pack"],
    "running, paid 0, refunded 0, shipped 1; skip warned",
  ],
  "a skipped charge lands": [
    PAUSES,
    [...OVERDUE, "skip", "apply charge", "pack"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a skipped charge is refused": [
    PAUSES,
    [...OVERDUE, "skip", "refuse charge", "pack"],
    "running, paid 0, refunded 0, shipped 0, paused, unknown_outcome",
  ],
  "a skipped charge is refused after the shipment": [
    PAUSES,
    [...OVERDUE, "skip", "pack", "refuse charge"],
    "running, paid 0, refunded 0, shipped 1, unknown_outcome",
  ],
  "a skipped charge is refused, and the order is cancelled": [
    PAUSES,
    [...OVERDUE, "skip", "refuse charge", "cancel", "answer no-effect"],
    "cancelled, paid 0, refunded 0, shipped 0",
  ],
  "a skipped charge is refused, and the shipment is returned": [
    PAUSES,
    [...OVERDUE, "skip", "pack", "refuse charge", "return"],
    "compensated, paid 0, refunded 0, shipped 0, unknown_outcome",
  ],
  "a skipped charge lands after its refund": [
    PAUSES,
    [...OVERDUE, "skip", "cancel", "apply charge"],
    "cancelled, paid 1, refunded 0, shipped 0, unknown_outcome",
  ],
  "a skipped charge responds after its refund": [
    { ...SLOW, ...PAUSES },
    [...OVERDUE, "skip", "cancel", "apply charge"],
    "cancelled, paid 1, refunded 0, shipped 0, unknown_outcome",
  ],
  "a charge is skipped in time, and refused": [
    { isPatient: true },
    [...OVERDUE, "skip", "refuse charge", "pack"],
    "running, paid 0, refunded 0, shipped 0, paused, unknown_outcome",
  ],
  "a charge is skipped at the top, and refused": [
    PAUSES,
    [...OVERDUE, "skip at the top", "refuse charge", "pack"],
    "running, paid 0, refunded 0, shipped 0, paused, unknown_outcome",
  ],
  "a refused charge is skipped, and the order is cancelled": [
    PAUSES,
    [...OVERDUE, "refuse charge", "skip", "cancel"],
    "cancelled, paid 0, refunded 0, shipped 0; skip warned",
  ],
  "a refused charge is made by hand": [
    PAUSES,
    [...OVERDUE, "skip", "refuse charge", "pack", "pay by hand", "answer kept", "resume"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a resumed charge stays pending": [
    PAUSES,
    [...OVERDUE, "resume", "apply charge", "pack"],
    "running, paid 1, refunded 0, shipped 0, paused",
  ],
  "a charge that a restart did not need stays": [
    WALLET,
    [...LOST, "answer kept", "wallet pays", ...AGAIN, "answer kept", "deliver"],
    "completed, paid 2, refunded 0, shipped 1",
  ],
  "a second restart needs the kept charge": [
    WALLET,
    [
      ...LOST,
      "answer kept",
      "wallet pays",
      "restart",
      ...UNSHIPPED,
      "answer kept",
      "card pays",
      ...AGAIN,
    ],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a declined refund is made by hand": [
    SLOW,
    ["decline refunds", ...UNSHIPPED, "refunds work", "skip refund as undone", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a lost refund is resumed": [
    SLOW,
    ["lose refunds", ...UNSHIPPED, "refunds work", "resume", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "an overdue refund lands": [
    SLOW,
    [...REFUND_OVERDUE, "apply refund", "resume", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a refund lands before a kept charge ships": [
    SLOW,
    [...REFUND_OVERDUE, "skip refund as kept", "restart", "approve", "apply refund", "pack"],
    "running, paid 0, refunded 1, shipped 0, paused, unknown_outcome",
  ],
  "a refund lands after a kept charge has shipped": [
    SLOW,
    [...REFUND_OVERDUE, "skip refund as kept", ...AGAIN, "apply refund"],
    "running, paid 0, refunded 1, shipped 1, unknown_outcome",
  ],
  "a refund lands after one by hand": [
    SLOW,
    [...REFUND_OVERDUE, "skip refund as undone", "apply refund"],
    "compensated, paid 0, refunded 2, shipped 0, unknown_outcome",
  ],
  "a late charge and its late refund are replayed": [
    { ...SLOW, compensateOnFailure: true },
    [
      "hold refunds",
      ...OVERDUE,
      "refunds work",
      "apply charge",
      "apply refund",
      "resume",
      "replay",
    ],
    "compensated, paid 0, refunded 2, shipped 0, unknown_outcome",
  ],
  "a late refund and its late charge are replayed": [
    { ...SLOW, compensateOnFailure: true },
    [
      "hold refunds",
      ...OVERDUE,
      "refunds work",
      "apply refund",
      "apply charge",
      "resume",
      "replay",
    ],
    "compensated, paid 0, refunded 1, shipped 0",
  ],
  "a restart does not need the kept charge": [
    WALLET,
    [...LOST, "answer kept", "wallet pays", ...AGAIN],
    "running, paid 2, refunded 0, shipped 1, unknown_outcome",
  ],
  "a charge that a restart did not need is undone": [
    WALLET,
    [...LOST, "answer kept", "wallet pays", ...AGAIN, "replay"],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a restart does not need the charge whose refund was skipped": [
    WALLET,
    [
      "decline refunds",
      ...UNSHIPPED,
      "refunds work",
      "skip refund as kept",
      "wallet pays",
      ...AGAIN,
      "replay",
    ],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a restart does not need the charge whose skipped refund lands": [
    WALLET,
    [...REFUND_OVERDUE, "skip refund as kept", "wallet pays", ...AGAIN, "apply refund"],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a restart needs the kept charge": [
    WALLET,
    [...LOST, "answer kept", ...AGAIN],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a restart charges the card instead of the wallet": [
    WALLET,
    ["wallet pays", ...UNSHIPPED, "card pays", ...AGAIN],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a rewind precedes a lost charge": [
    { ...SLOW, ...PAUSES },
    [...LOST, "rewind to approval", "approve", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to approval warned",
  ],
  "a rewind precedes a charge": [
    {},
    ["approve", "rewind to approval", "approve", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to approval warned",
  ],
  "a rewind returns to a charge": [
    {},
    ["approve", "rewind to charge", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to charge warned",
  ],
  "a rewind precedes a declined charge": [
    {},
    ["decline charges", "approve", "charges work", "rewind to approval", "approve", "pack"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a rewind precedes a refund": [
    {},
    [...UNSHIPPED, "rewind to packing", "pack"],
    "running, paid 0, refunded 1, shipped 1; rewind to packing warned",
  ],
  "a rewind precedes a charge and its refund": [
    {},
    [...UNSHIPPED, "rewind to approval", "approve", "pack"],
    "running, paid 1, refunded 1, shipped 1",
  ],
  "a rewind returns to a refund": [
    {},
    [...UNSHIPPED, "rewind to refund"],
    "compensated, paid 0, refunded 2, shipped 0; rewind to refund warned",
  ],
  "a rewind precedes the use of a kept charge": [
    SLOW,
    [...LOST, "answer kept", "restart", "approve", "rewind to approval", "approve", "pack"],
    "running, paid 2, refunded 0, shipped 1; rewind to approval warned",
  ],
  "a migration passes the charge": [
    {},
    ["migrate to moved", "approve", "pack"],
    "running, paid 1, refunded 0, shipped 1; migrate to moved refused",
  ],
  "a forced migration passes the charge": [
    {},
    ["migrate to moved by force", "approve", "pack"],
    "running, paid 0, refunded 0, shipped 1; migrate to moved by force warned",
  ],
  "a migration returns to the charge": [
    { startsOn: "moved" },
    ["migrate to usual", "approve", "pack"],
    "running, paid 1, refunded 0, shipped 1; migrate to usual refused",
  ],
  "a migration moves a charge that stays behind": [
    {},
    ["approve", "migrate to moved", "pack"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a migration adds a charge ahead": [
    { startsOn: "free" },
    ["migrate to usual", "approve", "pack"],
    "running, paid 1, refunded 0, shipped 1",
  ],
  "a migration adds a charge behind": [
    { startsOn: "free" },
    ["migrate to moved", "approve", "pack"],
    "running, paid 0, refunded 0, shipped 1; migrate to moved warned",
  ],
  "a migration removes a charge ahead": [
    {},
    ["migrate to free", "approve", "pack"],
    "running, paid 0, refunded 0, shipped 1; migrate to free warned",
  ],
  "a migration removes a charge behind": [
    {},
    ["approve", "migrate to free", "shipping fails", "pack"],
    "compensated, paid 1, refunded 0, shipped 0; migrate to free warned",
  ],
  "a migration passes a kept charge": [
    SLOW,
    [...LOST, "answer kept", "restart", "migrate to moved", "approve", "pack"],
    "running, paid 1, refunded 0, shipped 1; migrate to moved refused",
  ],
  "a rewind returns to the run before a restart": [
    {},
    [...UNSHIPPED, "restart", "rewind to packing", "pack"],
    "running, paid 0, refunded 1, shipped 1; rewind to packing warned",
  ],
} satisfies Record<string, readonly [Settings, readonly Move[], string]>;
