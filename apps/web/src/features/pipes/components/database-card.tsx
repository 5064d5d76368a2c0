import { formatBytes } from "@/lib/format-number.ts";
import { Card, CardHeader, KeyValues } from "@/ui/card.tsx";
import type { Pipes } from "../pipes.ts";

/** The database's size on disk, and its daily growth. */
export function DatabaseCard({ size }: { readonly size: Pipes["database"] }) {
  return (
    <Card label="Database">
      <CardHeader title="Database" sub="growth is the average of up to a week" />
      <div className="px-3.5 py-3">
        <KeyValues
          entries={[
            ["Size", formatBytes(size.bytes)],
            ["Growth", growthText(size.bytesPerDay)],
          ]}
        />
      </div>
    </Card>
  );
}

function growthText(bytesPerDay: number | null): string {
  if (bytesPerDay === null) return "shown once workers have run for a day";
  return `${bytesPerDay < 0 ? "−" : "+"}${formatBytes(Math.abs(bytesPerDay))} per day`;
}
