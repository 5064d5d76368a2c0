import type { DiagnosedCause, Diagnosis } from "@sagascope/core/internal";
import {
  causesText,
  hiddenText,
  isHeldUp,
  stepText,
  withoutLateCauses,
} from "@sagascope/core/internal/words";
import { type ReactNode, useState } from "react";
import { cx } from "@/lib/cx.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useNow } from "@/lib/use-now.ts";
import type { SagaRun } from "@/server/reads/sagas/saga-run.ts";
import { useMe } from "@/trpc/use-me.ts";
import { Button, ButtonLink } from "@/ui/button.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { Link } from "@/ui/link.tsx";
import { TONE_TEXT, type Tone } from "@/ui/state-table.ts";
import { AskNow } from "../command/ask-now.tsx";
import { PendingTimes } from "../saga/pending-times.tsx";
import { AttemptsList } from "./attempts-list.tsx";
import { CauseOutline, FamilyPath } from "./cause-outline.tsx";
import {
  backgroundOf,
  effectScopeOf,
  isHidden,
  isInSaga,
  outlineOf,
  pathText,
} from "./cause-words.ts";
import { InEffectList } from "./in-effect-list.tsx";
import { ItemData } from "./item-data.tsx";
import { LateEventList } from "./late-event-list.tsx";
import { choicesOf } from "./repair-choices.ts";
import { begin, findDrafted, offerOf } from "./repair-draft.ts";
import { RepairForm } from "./repair-form.tsx";
import { useRepair } from "./use-repair.ts";

const RED = "border-red-line bg-red-tint";
const AMBER = "border-amber-line bg-amber-tint";
const PLAIN = "border-line bg-surface";

/** The styles include no text label, because the page shows the status above the diagnosis. */
const APPEARANCES = {
  blocked: { tone: "red", glyph: "alert", box: RED },
  retrying: { tone: "amber", glyph: "replay", box: AMBER },
  unknown: { tone: "amber", glyph: "st-stuck", box: AMBER },
  running: { tone: "blue", glyph: "st-active", box: PLAIN },
  waiting: { tone: "teal", glyph: "st-waiting", box: PLAIN },
  finished: { tone: "plain", glyph: "st-visited", box: PLAIN },
} as const satisfies Record<Diagnosis["status"], { tone: Tone; glyph: GlyphName; box: string }>;

/** A saga that was undone has the colour of its status, Compensated, and must not look like a success. */
const SAGA_FAILED = {
  tone: "violet",
  glyph: "st-compensated",
  box: "border-violet-line bg-violet-tint",
} as const;

const LAST_SEEN = { tone: "plain", glyph: "conversation", box: PLAIN } as const;

const CAUSES_SHOWN = 4;

interface DiagnosisPanelProps {
  readonly diagnosis: Diagnosis;
  /** The machine whose instance page shows the diagnosis, so that it does not link to that same page. */
  readonly machineId?: string;
  /** The saga that the page shows. */
  readonly run?: SagaRun | undefined;
  /** Leaves out the effects and the repair, to make room for a statechart. */
  readonly isBrief?: boolean | undefined;
  /** Set by a page that does not show the status Overdue itself. */
  readonly isOverdue?: boolean | undefined;
}

/** What went wrong, what is still in effect, and what to do. Where all is well, it is one sentence. */
export function DiagnosisPanel(given: DiagnosisPanelProps) {
  // A late event makes the diagnosis `blocked`, but not the order.
  const props = { ...given, diagnosis: withoutLateCauses(given.diagnosis) };
  const { diagnosis, run, isBrief = false } = props;
  const { status, causes, inEffect, hiddenMachines } = diagnosis;
  const repair = useRepair();
  const permissions = useMe().data?.permissions;
  const [showsAll, setShowsAll] = useState(false);
  const repairable = isBrief
    ? []
    : causes.filter((one) => isInSaga(one) && choicesOf(one).length > 0);
  const chosen = findDrafted(repair.draft, { causes: repairable, inEffect }) ?? repairable[0];
  const choose = (cause: DiagnosedCause): void => {
    const offer = offerOf(cause, inEffect, permissions) ?? offerOf(cause, inEffect);
    if (offer && cause !== chosen) repair.setDraft(begin(repair.draft, offer));
  };
  const hasFailed = causes.some(({ isFailedSaga }) => isFailedSaga);
  const { tone, glyph, box } = props.isOverdue ? APPEARANCES.unknown : appearanceOf(status, causes);
  const isRolledBack =
    status === "finished" &&
    (hasFailed || causes.some((one) => isInSaga(one) && one.at.ending?.kind === "cancelled"));
  const hasHidden = causes.some((one) => isHidden(one, hiddenMachines));
  // No ledger lists a payment that its saga never took, so "nothing" would be wrong.
  const isListed = !causes.some(
    ({ problem }) => problem.kind === "dead-letter" && problem.isUncompensated,
  );
  const hasEffects =
    !isBrief &&
    ((chosen !== undefined && isListed) || isRolledBack || hasHidden || inEffect.length > 0);
  const isEditing = chosen !== undefined || (repair.draft.reason !== "" && !repair.isBusy);
  const hasForm = isEditing || repair.run.order !== undefined;
  const hasHeadings = isEditing || (hasEffects && inEffect.length > 0);
  const shown = showsAll ? causes : causes.slice(0, CAUSES_SHOWN);
  const first = causes[0] && (causes[0].links[0]?.at ?? causes[0].at);
  const background = causes[0] && backgroundOf(causes[0], run);
  return (
    <div
      className={cx(
        "grid flex-none grid-cols-1 overflow-hidden rounded-3 border",
        box,
        isEditing && "drawer:grid-cols-2",
      )}
    >
      <section aria-label="Diagnosis" className="flex min-w-0 flex-col">
        <div className={cx("flex gap-2.5 px-3.5", hasHeadings ? "py-1.5" : "py-2")}>
          <Glyph
            name={glyph}
            className={cx(
              "max-narrow:hidden",
              hasHeadings ? "mt-0.5" : "mt-[7px]",
              TONE_TEXT[tone],
            )}
          />
          <div className="grid min-w-0 flex-1 grid-cols-1 gap-0.5">
            {hasHeadings && (
              <Heading>
                {["red", "amber", "violet"].includes(tone) ? "What went wrong" : "What happened"}
              </Heading>
            )}
            {causes.length > 1 && repairable.length === 0 && (
              <b className="pt-1.5 font-strong">{causesText(causes)}</b>
            )}
            {shown.map((cause) => (
              <CauseRow
                key={cause.root}
                {...props}
                cause={cause}
                mayOperate={permissions?.includes("operate") === true}
                hasForm={repairable.includes(cause)}
                isChosen={repairable.length > 1 && cause === chosen}
              >
                {repairable.length > 1 && repairable.includes(cause) && (
                  <Button
                    size="sm"
                    aria-pressed={cause === chosen}
                    aria-label={`Repair ${stepText(cause.problem)} in ${pathText(cause.path)}`}
                    kind={cause === chosen ? "solid" : "plain"}
                    onClick={() => choose(cause)}
                  >
                    Repair
                  </Button>
                )}
              </CauseRow>
            ))}
            {shown.length < causes.length && (
              <button
                type="button"
                className="link min-h-6 justify-self-start text-12"
                onClick={() => setShowsAll(true)}
              >
                Show {formatPlural(causes.length - shown.length, "more problem")}
              </button>
            )}
            {background && <p className="text-12 text-ink-2 wrap-anywhere">{background}</p>}
            {!isBrief && diagnosis.reversal && (
              <p className="pb-1 text-12 text-ink-2 wrap-anywhere">{diagnosis.reversal.text}</p>
            )}
            {hasEffects && !hasHeadings && (
              <p className="pb-1 text-12 text-ink-2 wrap-anywhere">
                {hiddenMachines
                  ? hiddenText(hiddenMachines)
                  : `No step is still in effect${effectScopeOf(diagnosis)}.`}
              </p>
            )}
          </div>
        </div>
        {hasEffects && hasHeadings && (
          <div className="flex-1 border-t border-line bg-surface px-3.5 py-1.5 narrow:pl-10">
            <Heading>What is still in effect{effectScopeOf(diagnosis)}</Heading>
            <InEffectList {...diagnosis} />
          </div>
        )}
        {!isBrief && first !== undefined && status === "blocked" && (
          <AttemptsList
            subject={first.subject}
            machineId={first.isStarted ? first.machineId : causes[0]?.machineId}
            className="border-t border-line bg-surface px-3.5 py-2 narrow:pl-10"
          />
        )}
      </section>
      {hasForm && (
        <section
          aria-label="What to do"
          className={cx(
            "min-w-0 border-t border-line bg-surface-2 px-3.5 py-2.5",
            isEditing && "pt-1.5 pb-2 drawer:border-t-0 drawer:border-l",
          )}
        >
          {isEditing && <Heading>What to do</Heading>}
          <RepairForm cause={chosen} inEffect={inEffect} repair={repair} />
        </section>
      )}
    </div>
  );
}

/** A saga that has only stopped has the colour of its status, Stuck. */
function appearanceOf(
  status: Diagnosis["status"],
  causes: Diagnosis["causes"],
): {
  tone: Tone;
  glyph: GlyphName;
  box: string;
} {
  const isUndone = causes.some((one) => one.isFailedSaga || one.at.ending?.kind === "unsuccessful");
  if (status === "finished" && isUndone) return SAGA_FAILED;
  const isStuck =
    status === "blocked" &&
    causes.every(({ problem }) =>
      ["stopped", "stuck", "held", "awaits-child"].includes(problem.kind),
    );
  // Without a chart, the last event may well be the end, so it is a warning only if the order is held up.
  if (
    causes.every(
      ({ problem, silent, otherFailures }) =>
        problem.kind === "last-seen" && !isHeldUp(problem) && !silent && !otherFailures,
    )
  )
    return LAST_SEEN;
  return APPEARANCES[isStuck ? "unknown" : status];
}

function Heading({ children }: { readonly children: ReactNode }) {
  return <h2 className="text-12 leading-5 font-strong text-ink-2">{children}</h2>;
}

function CauseRow(
  props: DiagnosisPanelProps & {
    readonly cause: DiagnosedCause;
    /** Whether the page has a form that repairs it. */
    readonly hasForm: boolean;
    readonly mayOperate: boolean;
    readonly isChosen: boolean;
    readonly children: ReactNode;
  },
) {
  const { cause, run, hasForm } = props;
  const { letterId, machineId, subject, isFailedSaga, canRetryNow, status, path, actions } = cause;
  const { lead, ...outline } = outlineOf({ ...cause, lateEvents: [] }, run, useNow());
  const offersDryRun = !hasForm && !isHidden(cause, props.diagnosis.hiddenMachines);
  // Asking also ends the backoff of the instance's other calls, which needs a dry run.
  const alsoRetries = props.diagnosis.causes.some(
    (one) => one.canRetryNow && one.machineId === machineId && one.subject === subject,
  );
  const isElsewhere = machineId !== undefined && machineId !== props.machineId;
  return (
    <div className="flex min-h-7.5 flex-wrap items-center gap-x-3 gap-y-2">
      <div className={cx("min-w-0", hasForm ? "flex-1" : "flex-[1_1_20rem]")}>
        <p
          className={cx(
            "text-14 wrap-anywhere",
            (props.isChosen || props.diagnosis.causes.length === 1) && "font-medium",
          )}
        >
          {props.isOverdue && <b className="font-strong">Overdue: </b>}
          {lead}
        </p>
        <CauseOutline {...outline} />
        <div className="flex flex-wrap gap-x-3 text-12 text-ink-2 wrap-anywhere empty:hidden">
          {path.length > 1 && <FamilyPath path={path} />}
          {cause.problem.kind === "pending" && <PendingTimes {...cause.problem} />}
          <ItemData path={path} stepKey={cause.problem.key} />
          {!offersDryRun && letterId !== undefined && (
            <Link href={paths.deadLetter(letterId)} className="link">
              Open dead letter
            </Link>
          )}
          {cause.otherFailures?.map((one) => (
            <Link key={one.letterId} href={paths.deadLetter(one.letterId)} className="link">
              Open the dead letter of {one.service}
            </Link>
          ))}
        </div>
        {cause.lateEvents && <LateEventList events={cause.lateEvents} />}
      </div>
      {props.children}
      {offersDryRun && letterId !== undefined && (
        <ButtonLink kind="solid" glyph="flask" href={paths.deadLetter(letterId)}>
          Open dry run
        </ButtonLink>
      )}
      {!hasForm &&
        letterId === undefined &&
        isElsewhere &&
        (status !== "finished" || isFailedSaga) && (
          <ButtonLink href={paths.instance(machineId, subject)}>Open instance</ButtonLink>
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
      {props.mayOperate &&
        cause.problem.kind === "pending" &&
        !alsoRetries &&
        actions.some(({ kind }) => kind === "ask-now") && (
          <AskNow {...cause.at} lastLookup={cause.problem.lastLookup} />
        )}
      {actions.map(
        ({ kind, request }) =>
          kind === "restart" &&
          request.kind === "instance" && (
            <ButtonLink
              key={request.target.subject}
              glyph="replay"
              href={paths.instance(request.target.machineId, request.target.subject, {
                act: "restart",
              })}
            >
              Restart…
            </ButtonLink>
          ),
      )}
      {isFailedSaga && status === "finished" && !hasForm && (
        <ButtonLink href={paths.failedSagas({ machine: machineId })}>Similar failures</ButtonLink>
      )}
    </div>
  );
}
