/** The machine a letter's envelope goes to. */
export type ReplayTarget =
  | { readonly kind: "machine"; readonly machine: string; readonly event?: string }
  | { readonly kind: "none"; readonly why: string };
