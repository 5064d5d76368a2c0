export const PRICE_CENTS = 2_000;
export const REFUND_PERIOD_MS = 14 * 86_400_000;
