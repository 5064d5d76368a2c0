import { labelsOf } from "@sagascope/core/internal/sagas";
import { useState } from "react";
import { cx } from "@/lib/cx.ts";
import { errorText } from "@/lib/error-text.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { deadLetterReasonLabel, failedAgainLabel, isFailedWork } from "../letter-format.ts";
import { useLetterChart } from "../use-letter-chart.ts";

type Letter = RouterOutputs["deadLetters"]["get"];
type LetterError = Letter["errors"][number];

const TICKS_MAX = 20;

/** The final error, the earlier errors and the attempts. */
export function WhatWentWrong({ letter }: { readonly letter: Letter }) {
  const { errors, reason, openOfCause, fingerprint, occurrences } = letter;
  const last = errors.at(-1);
  const hasAttempts = isFailedWork(letter) && !last?.isAfterSuccess;
  return (
    <Card label="What went wrong" className="flex-none">
      <CardHeader
        title="What went wrong"
        className="h-auto! min-h-9.5 py-1 [&>span]:whitespace-normal"
        sub={
          <>
            <Link
              href={`${paths.docs("reference/errors")}#${reason}`}
              className="mono underline"
              title="What this reason means, and what to do"
            >
              {reason}
            </Link>
            : {deadLetterReasonLabel(reason, last)}
          </>
        }
      >
        {occurrences > 1 && (
          <Chip glyph="replay" className="text-amber">
            {failedAgainLabel(letter)}
          </Chip>
        )}
        <Link
          href={paths.deadLetters({ cause: fingerprint })}
          className="pr-1.5 text-12 font-medium text-ink-2 hover:text-ink"
        >
          {describeSameCause(openOfCause)} this cause
        </Link>
      </CardHeader>
      <div
        className={cx(
          "grid gap-x-5 gap-y-3 px-3.5 py-3",
          hasAttempts && "narrow:grid-cols-[minmax(0,1fr)_214px]",
        )}
      >
        <div className="min-w-0">
          <p className="mono text-13 font-medium break-words">
            {last ? errorText(last) : deadLetterReasonLabel(reason)}
          </p>
          {last?.causes && (
            <ol aria-label="Caused by" className="mt-1 text-12">
              {last.causes.map((cause, depth) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: redaction can make two causes equal
                <li key={depth} className="break-words">
                  <span className="text-ink-3">caused by</span>{" "}
                  <span className="mono">{errorText(cause)}</span>
                </li>
              ))}
            </ol>
          )}
          {last && <ErrorOrigin error={last} letter={letter} />}
          <EarlierErrors errors={errors} />
        </div>
        {hasAttempts && <Attempts letter={letter} />}
      </div>
    </Card>
  );
}

function describeSameCause(open: number): string {
  if (open === 0) return "no open dead letter has";
  return open === 1 ? "1 open dead letter has" : `${formatPlural(open, "open dead letter")} share`;
}

function ErrorOrigin({ error, letter }: { readonly error: LetterError; readonly letter: Letter }) {
  const [open, setOpen] = useState(false);
  const labels = labelsOf(useLetterChart(letter));
  const frames = error.stack?.split("\n") ?? [];
  const source = error.source ?? letter.call?.src;
  if (!source && letter.states.length === 0 && frames.length === 0) return null;
  return (
    <div className="mt-1 text-12 text-ink-2">
      <p className="flex flex-wrap gap-x-2">
        {source && (
          <span>
            in <span className="mono">{labels.call(source)}</span>
          </span>
        )}
        {letter.states.length > 0 && (
          <span>
            while in <span className="mono">{letter.states.map(labels.state).join(", ")}</span>
          </span>
        )}
        {frames.length > 0 && (
          <button
            type="button"
            className="link"
            aria-expanded={open}
            onClick={() => setOpen(!open)}
          >
            Stack trace
          </button>
        )}
      </p>
      {open && (
        <pre className="mt-1 max-h-28 overflow-auto rounded-2 bg-surface-2 px-2 py-1 font-mono text-[11px] leading-4">
          {error.stack}
        </pre>
      )}
    </div>
  );
}

/** Lists the distinct errors that preceded the final error. */
function EarlierErrors({ errors }: { readonly errors: readonly LetterError[] }) {
  const last = errors.at(-1);
  const texts = errors
    .slice(0, -1)
    .filter(({ message, name }) => message !== last?.message || name !== last.name)
    .map(errorText);
  const distinct = [...new Set(texts)].reverse();
  if (distinct.length === 0) return null;
  return (
    <ul className="mt-1 max-h-16 overflow-y-auto text-12 text-ink-2">
      {distinct.map((text) => (
        <li key={text} className="flex gap-2">
          <span className="text-ink-3">earlier</span>
          <span className="mono min-w-0 break-words">{text}</span>
        </li>
      ))}
    </ul>
  );
}

function Attempts({ letter }: { readonly letter: Letter }) {
  const { attempts, errors } = letter;
  if (letter.source === "external" && attempts <= 1)
    return <p className="text-12 text-ink-3">No retry count was recognised in its headers.</p>;
  if (attempts === 0) return <p className="text-12 text-ink-3">No attempts were made.</p>;
  // A chart state's dead letter also carries the errors of the instance's earlier calls.
  const first = errors.slice(-attempts)[0]?.at;
  const last = errors.at(-1)?.at;
  const shown = Math.min(attempts, TICKS_MAX);
  return (
    <div className="text-12">
      <p className="flex">
        <b className="font-strong">{formatPlural(attempts, "attempt")}</b>
        {first && last && last > first && (
          <span className="ml-auto text-ink-3">
            in {formatDuration(last.getTime() - first.getTime())}
          </span>
        )}
      </p>
      <div
        className="mt-1.5 mb-1 flex gap-[3px]"
        role="img"
        aria-label={`${formatPlural(attempts, "failed attempt")}`}
      >
        {Array.from({ length: shown }, (_, at) => (
          <i
            // biome-ignore lint/suspicious/noArrayIndexKey: attempts have no identity other than their position
            key={at}
            className="grid h-4.5 flex-1 place-items-center rounded-[3px] bg-red-tint text-red inset-ring inset-ring-red-line"
          >
            <Glyph name="x" size="xs" />
          </i>
        ))}
      </div>
      <p className="flex flex-wrap gap-x-2 text-11 text-ink-3">
        {first && <Time at={first} show="ms" />}
        {last && last !== first && <Time at={last} show="ms" className="ml-auto" />}
      </p>
    </div>
  );
}
