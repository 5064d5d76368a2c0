import type { ReactNode } from "react";
import { formatCount } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { Bars } from "@/ui/bars.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { Glyph } from "@/ui/glyph.tsx";
import type { GlyphName } from "@/ui/glyph-shapes.tsx";
import { Link } from "@/ui/link.tsx";
import { Time } from "@/ui/time.tsx";
import { type Document, eventsOf, type Message, type Traffic, trafficOf } from "../document.ts";

interface LiveProps {
  readonly message: Message;
  readonly document: Document;
  readonly traffic: Traffic | undefined;
  readonly hasFailed: boolean;
}

/** A message's recent traffic, consumers and open dead letters. */
export function LiveCard({ message, document, traffic, hasFailed }: LiveProps) {
  return (
    <Card label="Live" className="flex-none">
      <CardHeader title="Live" sub={traffic && <CountedPeriod traffic={traffic} />} />
      {traffic ? (
        <Counts message={message} document={document} traffic={traffic} />
      ) : (
        <p className="px-3.5 py-3 text-12 text-ink-3">
          {hasFailed ? "The counts could not be loaded. There may be envelopes." : "Counting…"}
        </p>
      )}
    </Card>
  );
}

function CountedPeriod({ traffic }: { readonly traffic: Traffic }) {
  return traffic.isCut ? (
    <>
      since <Time at={traffic.since} />: only the newest are counted
    </>
  ) : (
    "24 h"
  );
}

function Counts({
  message,
  document,
  traffic,
}: Omit<LiveProps, "hasFailed"> & { readonly traffic: Traffic }) {
  const seen = trafficOf(message, traffic);
  const isLimited = useIsLimitedRole();
  const isSent = message.direction === "sends";
  const types = eventsOf(message).map(({ type }) => type);
  const letters = traffic.letters.filter(({ type }) => types.includes(type));
  const open = letters.reduce((sum, one) => sum + one.open, 0);
  const consumers = document.consumers.filter(({ type }) => types.includes(type));
  return (
    <>
      <div className="px-3.5 py-3">
        <div className="flex items-baseline gap-2">
          <b className="text-20 font-semibold tracking-[-.018em]">
            {formatCount(seen?.count ?? 0)}
          </b>
          <span className="text-12 text-ink-2">{isSent ? "published" : "received"}</span>
          {seen && (
            <span className="ml-auto text-12 text-ink-3">
              last <Time at={seen.lastAt} show="age" />
            </span>
          )}
        </div>
        {seen && (
          <Bars
            values={seen.trend}
            width={272}
            height={34}
            fill
            className="mt-1.5 text-blue"
            label={`${formatCount(seen.count)} envelopes over the counted period`}
          />
        )}
      </div>
      <div className="border-t border-line py-1 text-12">
        {isSent && (
          <Line title="Consumed by">
            <span className="min-w-0 text-right text-ink-2">
              {consumers.map(({ sink }) => sink).join(", ") ||
                (isLimited ? "none that your role can see" : "no known consumer")}
            </span>
          </Line>
        )}
        {/* Without a dead-letter source, an external service's failures are not known. */}
        {(document.kind !== "import" || open > 0) && (
          <Line
            title="Open dead letters of this type"
            href={
              open > 0
                ? lettersHref(document, letters.length === 1 ? letters[0]?.type : undefined)
                : undefined
            }
            glyph="st-dead"
          >
            <b className={open > 0 ? "font-strong text-red" : "font-strong"}>{formatCount(open)}</b>
          </Line>
        )}
        {(seen === undefined || seen.subjects !== undefined) && (
          <Line
            title={isSent ? "Subjects it was sent for" : "Subjects it was received for"}
            href={
              document.kind === "machine" ? paths.instances({ machine: document.name }) : undefined
            }
            glyph="instances"
          >
            <b className="font-strong">{formatCount(seen?.subjects ?? 0)}</b>
          </Line>
        )}
      </div>
    </>
  );
}

/** The link's filter must match the dead letters that the card counts. */
function lettersHref({ kind, name }: Document, type: string | undefined): string {
  return paths.deadLetters({ machine: kind === "system" ? undefined : name, type });
}

function Line(props: {
  readonly title: string;
  readonly href?: string | undefined;
  readonly glyph?: GlyphName;
  readonly children: ReactNode;
}) {
  const content = (
    <>
      {props.glyph && <Glyph name={props.glyph} size="sm" className="text-ink-2" />}
      <span className="flex-1">{props.title}</span>
      {props.children}
    </>
  );
  const className = "flex items-center gap-2 px-3.5 py-1.5";
  return props.href ? (
    <Link href={props.href} className={`${className} hover:bg-surface-2`}>
      {content}
    </Link>
  ) : (
    <div className={className}>{content}</div>
  );
}
