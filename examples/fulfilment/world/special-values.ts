// Values with a fixed outcome, like a payment provider's test cards. The traffic generator uses them to trigger its
// scenarios; all other outcomes are random.

/** Cards that are approved, except for random faults. */
export const GOOD_CARDS = ["4242424242424242", "5555555555554444", "378282246310005"] as const;

/** A card that is always declined. */
export const DECLINED_CARD = "4000000000000002";

/** A card whose issuer is unavailable for one minute after an order's first attempt, and then recovers. */
export const ISSUER_DOWN_CARD = "4000000000000119";
export const ISSUER_DOWN_MS = 60_000;

/** A card that is charged, but whose every answer is replaced by a gateway's 504. A search finds its charge only later. */
export const LOST_ANSWER_CARD = "4000000000005043";
export const SEARCH_LAG_MS = 90_000;

/** A card that needs 3-D Secure: its payment is pending until the customer confirms it. */
export const SECURE_CARD = "4000000000003220";

/** A card that is approved, but can never be refunded. */
export const NO_REFUND_CARD = "4000000000005126";

/** A product that can be ordered, but is never in stock. */
export const SOLD_OUT_SKU = "lamp-aurora";

/** The carrier does not deliver to this postcode. */
export const UNSERVED_POSTCODE = "99999";

/** The carrier does not deliver to this postcode either, and never removes a parcel from its manifest. */
export const CLOSED_MANIFEST_POSTCODE = "99998";
