import type { Moment } from "./instance.ts";

/** A service that is running or may still run, and where its failure leads. */
export interface Risk {
  readonly id: string;
  readonly src: string;
  /** The state that calls the service; undefined if that state is active. */
  readonly state: string | undefined;
  /**
   * The states entered on failure. Empty if the state does not change. Undefined if the chart does not handle the
   * failure, which then becomes a dead letter.
   */
  readonly to: readonly string[] | undefined;
}

/**
 * The services that can still fail after the viewed step, with running services first. Empty in the live view of a
 * finished instance.
 */
export function buildRisks({ instance, isLive, reachability }: Moment): readonly Risk[] {
  if (isLive && instance.status !== "active") return [];
  const all = reachability.mayStillFail;
  return [...all.filter((risk) => risk.isActive), ...all.filter((risk) => !risk.isActive)].map(
    ({ state, invoke, src, isActive, isHandled, to }) => ({
      id: `${state} ${invoke}`,
      src,
      state: isActive ? undefined : state,
      to: isHandled ? to : undefined,
    }),
  );
}
