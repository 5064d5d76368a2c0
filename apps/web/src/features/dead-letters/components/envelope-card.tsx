import { stringifyTagged } from "@sagascope/core/internal/json-text";
import { useState } from "react";
import { formatBytes } from "@/lib/format-number.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card, CardHeader } from "@/ui/card.tsx";
import { CopyButton } from "@/ui/copy-button.tsx";
import { JsonView } from "@/ui/json-view.tsx";
import { Segmented } from "@/ui/segmented.tsx";
import { VERSIONS, type Version } from "../edit-patch.ts";
import { isBrokerMessage } from "../letter-format.ts";
import { Redacted } from "./letter-preview.tsx";
import { UnsealDialog } from "./unseal-dialog.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];

/** The masked envelope or message, and the instance's snapshot at the time of the failure. */
export function EnvelopeCard(props: { readonly letter: Letter; readonly mayUnseal: boolean }) {
  const { letter, mayUnseal } = props;
  const [isUnsealing, setIsUnsealing] = useState(false);
  const [version, setVersion] = useState<Version>("edited");
  const { edited, envelopeBytes, snapshot, revision, source } = letter;
  const [envelope, masks] =
    edited && version === "edited"
      ? [edited.envelope, edited.redactedPaths.length]
      : [letter.envelope, letter.redacted];
  // Unsealing covers both versions.
  const redacted = letter.redacted + (edited?.redactedPaths.length ?? 0);
  const isRaw = isBrokerMessage(letter);
  const title = isRaw ? "Message" : "Envelope";
  return (
    <Card label={title} className="flex min-h-0 flex-col overflow-hidden">
      <CardHeader
        className="gap-x-1!"
        title={title}
        sub={envelope === null || isRaw || edited ? undefined : formatBytes(envelopeBytes)}
      >
        {masks > 0 && <Redacted count={masks} />}
        {redacted > 0 && mayUnseal && letter.sealKeyId !== null && (
          <Button size="sm" kind="ghost" onClick={() => setIsUnsealing(true)}>
            Unseal…
          </Button>
        )}
        {envelope !== null && (
          <CopyButton
            iconOnly
            label="Copy the redacted envelope"
            text={stringifyTagged(envelope, 2)}
          />
        )}
      </CardHeader>
      {isUnsealing && (
        <UnsealDialog
          letterId={letter.id}
          redacted={redacted}
          onClose={() => setIsUnsealing(false)}
        />
      )}
      <div className="min-h-0 flex-1 overflow-y-auto max-narrow:max-h-96">
        <div className="px-3.5 py-2.5">
          {edited && (
            <Segmented
              label="Version to show"
              value={version}
              options={VERSIONS}
              onChange={setVersion}
              className="mb-2"
            />
          )}
          {source === "external" && (
            <p className="mb-2 text-12 text-ink-3">
              The original bytes and headers are sealed. Only a JSON body, compressed or not, can be
              masked field by field; any other is shown when it is unsealed.
            </p>
          )}
          {source === "intake" && letter.reason !== "possible_duplicate" && (
            <p className="mb-2 text-12 text-ink-3">
              The body and headers are sealed. A replay decodes them again with the intake’s current{" "}
              <code>decode</code> and <code>maxBytes</code>.
            </p>
          )}
          {envelope === null ? (
            <p className="text-12 text-ink-3">
              {source === "state"
                ? "The chart entered a dead-letter state, so there is no envelope."
                : letter.reason === "unknown_outcome"
                  ? "It reports a saga step, so there is no envelope."
                  : letter.reason === "paused"
                    ? "This dead letter reports a paused step, and holds no envelope."
                    : "No envelope could be read."}
            </p>
          ) : (
            <JsonView value={envelope} widthMax={44} />
          )}
        </div>
        {snapshot && (
          <div className="border-t border-line px-3.5 py-2.5">
            <h3 className="mb-1 text-13 font-semibold">
              Snapshot{" "}
              <span className="text-12 font-normal text-ink-3">
                at the failure{revision === null ? "" : `, revision ${revision}`}
              </span>
            </h3>
            <JsonView value={snapshot} widthMax={44} />
          </div>
        )}
      </div>
    </Card>
  );
}
