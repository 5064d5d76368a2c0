/** The machines that have processed an envelope. */
export interface DrawnActivity {
  readonly seq: string;
  readonly taken: readonly { readonly machineId: string }[];
}
