/** How one envelope was published and processed. Times are epoch milliseconds. */
export interface DrawnActivity {
  readonly seq: string;
  /**
   * The step that published the envelope: its revision, its chart event, and whether an event, call result or timer
   * triggered it.
   */
  readonly publishedBy: {
    readonly revision: number;
    readonly event: string;
    readonly eventLabel?: string;
    readonly kind: string;
  } | null;
  readonly taken: readonly { readonly machineId: string; readonly atMs: number }[];
  readonly calls: readonly {
    readonly src: string;
    readonly srcLabel?: string;
    readonly status: string;
    readonly attempts: number;
    /** How many attempts earlier calls of the same saga step made. */
    readonly earlierAttempts?: number;
    readonly createdAtMs: number;
    readonly startedAtMs: number | null;
    readonly finishedAtMs: number | null;
    readonly failedAtMs: readonly number[];
  }[];
  readonly timers: readonly {
    readonly label: string;
    readonly eventLabel?: string;
    readonly scheduledAtMs: number;
    readonly dueAtMs: number;
  }[];
}
