import { formatBytes } from "@/lib/format-number.ts";
import { KeyValues } from "@/ui/card.tsx";
import { JsonView } from "@/ui/json-view.tsx";
import type { Report } from "./report-format.ts";

/** Where an imported message would be sent, and the message itself with its secrets masked. */
export function DeliveryView({ delivery }: { readonly delivery: NonNullable<Report["delivery"]> }) {
  const { destination, consumers, bytes, sha256, removedHeaders, message } = delivery;
  const mono = (text: string) => (
    <span className="mono whitespace-normal wrap-anywhere">{text}</span>
  );
  return (
    <section aria-label="Delivery" className="border-line px-3.5 py-2.5 not-last:border-b">
      <KeyValues
        entries={[
          ["Destination", mono(destination)],
          ["Consumers", consumers === undefined ? "not reported by the broker" : String(consumers)],
          ["Body", formatBytes(bytes)],
          ["SHA-256", mono(sha256)],
          [
            "Headers removed",
            removedHeaders.length === 0 ? "none" : mono(removedHeaders.join(", ")),
          ],
        ]}
      />
      {message !== undefined && (
        <>
          <h3 className="mt-2 mb-0.5 text-12 font-strong text-ink-2">
            Message to send{" "}
            <span className="font-normal text-ink-3">masked here, sent unmasked</span>
          </h3>
          <JsonView value={message} widthMax={44} />
        </>
      )}
    </section>
  );
}
