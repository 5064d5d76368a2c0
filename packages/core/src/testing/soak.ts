/** Whether this is `npm run test:soak`, which runs soak, hostile-input and property tests at full size. */
export const IS_SOAK: boolean = process.env.SAGASCOPE_SOAK === "1";

/** The size of a test: `quick` under `npm test`, `full` under `npm run test:soak`. */
export function sized<Size>(quick: Size, full: Size): Size {
  return IS_SOAK ? full : quick;
}
