import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { eventCurl, tokenCommand } from "@/lib/curl.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { Chip } from "@/ui/chip.tsx";
import { CommandBlock } from "@/ui/command-block.tsx";
import { CopyButton } from "@/ui/copy-button.tsx";
import { JsonView } from "@/ui/json-view.tsx";
import { Note } from "@/ui/note.tsx";
import { Time } from "@/ui/time.tsx";
import type { Document, Message, TypeTraffic } from "../document.ts";

type Example = RouterOutputs["asyncapi"]["example"];

const SECTION = "mt-1 border-t border-line px-3.5 py-2.5";

/**
 * Shows the newest recorded envelope of a message, or else a validated example. For a received event, also shows a curl
 * command that sends one.
 */
export function MessageExample(props: {
  readonly message: Message;
  readonly document: Document;
  readonly seen: Omit<TypeTraffic, "subjects"> | undefined;
  /** Whether the newest envelope is known to break a declared schema. */
  readonly isBroken: boolean | undefined;
}) {
  const { message, seen } = props;
  const { kind, name, shown } = props.document;
  const trpc = useTRPC();
  const topic = kind !== "import" && message.direction === "receives" ? message.topic : null;
  const isNeeded = !seen || topic !== null;
  const query = useQuery(
    trpc.asyncapi.example.queryOptions(
      { kind, name, documentId: shown.documentId, message: message.key },
      { enabled: isNeeded },
    ),
  );
  return (
    <>
      {seen && (
        <Payload value={seen.example.value}>
          <span className="text-12 text-ink-3">
            the newest envelope, <Time at={seen.lastAt} />
          </span>
          {props.isBroken && (
            <Chip tone="amber" glyph="alert">
              breaks the schema
            </Chip>
          )}
          {seen.example.masked > 0 && <Chip glyph="lock">{seen.example.masked} redacted</Chip>}
        </Payload>
      )}
      {isNeeded && (
        <QueryView
          query={query}
          what="the example"
          consequence="The schema still applies."
          rows={4}
        >
          {(example) => (
            <>
              {!seen && <Generated example={example} />}
              {topic !== null && <SendCommand topic={topic} example={example} />}
            </>
          )}
        </QueryView>
      )}
    </>
  );
}

function Generated({ example }: { readonly example: Example }) {
  const { value, problem, isFromDocument } = example;
  const warning = problem !== undefined && (
    <Note
      kind="warn"
      className="mb-2"
      title={value === undefined ? "No example could be generated:" : "This example is not valid:"}
    >
      {problem}.
    </Note>
  );
  return (
    <Payload value={value} warning={warning}>
      <span className="text-12 text-ink-3">
        {isFromDocument ? "from the document" : "generated from the schema"}
        {problem === undefined && " and validated"}; none was seen recently
      </span>
    </Payload>
  );
}

function Payload(props: {
  readonly value: unknown;
  readonly warning?: ReactNode;
  /** A caption that names the example's source. */
  readonly children: ReactNode;
}) {
  const { value } = props;
  return (
    <section aria-label="Example" className={SECTION}>
      <div className="mb-1 flex items-center gap-2">
        <h3 className="text-13 font-semibold">Example</h3>
        {value !== undefined && (
          <>
            {props.children}
            <span className="ml-auto">
              <CopyButton iconOnly label="Copy the example" text={stringifyTagged(value, 2)} />
            </span>
          </>
        )}
      </div>
      {props.warning}
      {value !== undefined && <JsonView value={value} widthMax={64} />}
    </section>
  );
}

function SendCommand({ topic, example }: { readonly topic: string; readonly example: Example }) {
  const { value, problem } = example;
  if (typeof value !== "object" || value === null) return null;
  const curl = eventCurl(window.location.origin, topic, { ...value });
  return (
    <section aria-label="Send over HTTP" className={`${SECTION} flex flex-col gap-1.5`}>
      <h3 className="text-13 font-semibold">Send over HTTP</h3>
      <p className="text-12 text-ink-2">
        This sends a real event with generated data. For a token, run{" "}
        <span className="mono wrap-anywhere">{tokenCommand("ingest")}</span> in the project's
        folder.
      </p>
      {problem !== undefined && (
        <Note kind="warn" title="Edit the data first:">
          {problem}.
        </Note>
      )}
      <CommandBlock label="Copy the curl command" command={curl} />
    </section>
  );
}
