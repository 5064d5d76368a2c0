import type { Diagnosis } from "@sagascope/core/internal";
import type { ReactNode } from "react";
import { cx } from "@/lib/cx.ts";
import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { TONE_TEXT, type Tone } from "@/ui/state-table.ts";

const RED = "border-red-line bg-red-tint";
const AMBER = "border-amber-line bg-amber-tint";
const PLAIN = "border-line bg-surface";

/**
 * The banner's style for each diagnosis status. The styles include no text label, because the page shows the status
 * above the banner.
 */
const APPEARANCES = {
  blocked: { tone: "red", glyph: "alert", box: RED },
  retrying: { tone: "amber", glyph: "replay", box: AMBER },
  unknown: { tone: "amber", glyph: "st-stuck", box: AMBER },
  running: { tone: "blue", glyph: "st-active", box: PLAIN },
  waiting: { tone: "teal", glyph: "st-waiting", box: PLAIN },
  finished: { tone: "plain", glyph: "st-visited", box: PLAIN },
} as const satisfies Record<Diagnosis["status"], { tone: Tone; glyph: GlyphName; box: string }>;

/** The style for a failed saga. Its status is `finished`, but it must not look like a success. */
const SAGA_FAILED = { tone: "amber", glyph: "st-failed", box: AMBER } as const;

/**
 * Shows a subject's full diagnosis. A cause that has a dead letter links to that dead letter's dry run; any other
 * failure links to its instance.
 */
export function DiagnosisBanner(props: {
  readonly diagnosis: Diagnosis;
  /** The machine whose instance page shows the banner, so that the banner does not link to that same page. */
  readonly machineId?: string;
  readonly action?: ReactNode;
}) {
  const { status, isAmbiguous, causes } = props.diagnosis;
  const hasFailed = status === "finished" && causes.some(({ isFailedSaga }) => isFailedSaga);
  const { tone, glyph, box } = hasFailed ? SAGA_FAILED : APPEARANCES[status];
  return (
    <section
      aria-label="Diagnosis"
      className={cx("flex flex-none gap-2.5 rounded-3 border px-3.5 py-2", box)}
    >
      <Glyph name={glyph} className={cx("mt-[7px] max-narrow:hidden", TONE_TEXT[tone])} />
      <div className="grid max-h-[60dvh] min-w-0 flex-1 gap-1.5 overflow-y-auto drawer:max-h-40">
        {isAmbiguous && (
          <b className="pt-1.5 font-strong">There are {causes.length} possible causes.</b>
        )}
        {causes.map(
          ({ root, text, letterId, machineId, subject, isFailedSaga, canRetryNow }, at) => (
            <div key={root} className="flex min-h-7.5 flex-wrap items-center gap-x-3 gap-y-2 p-px">
              <p className="min-w-0 flex-[1_1_20rem] text-14 wrap-anywhere">{text}</p>
              {letterId !== undefined ? (
                <ButtonLink kind="solid" glyph="flask" href={paths.deadLetter(letterId)}>
                  Open dry run
                </ButtonLink>
              ) : (
                machineId !== undefined &&
                machineId !== props.machineId &&
                tone !== "plain" && (
                  <ButtonLink href={paths.instance(machineId, subject)}>Open instance</ButtonLink>
                )
              )}
              {canRetryNow && machineId !== undefined && (
                <ButtonLink
                  kind="solid"
                  glyph="replay"
                  href={paths.instance(machineId, subject, { act: "retry" })}
                >
                  Retry now
                </ButtonLink>
              )}
              {isFailedSaga && (
                <ButtonLink href={paths.failedSagas({ machine: machineId })}>
                  Step failures
                </ButtonLink>
              )}
              {at === 0 && props.action}
            </div>
          ),
        )}
      </div>
    </section>
  );
}
