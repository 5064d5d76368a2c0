import { formatCount } from "@/lib/format-number.ts";
import { Distribution, type Share } from "@/ui/meter.tsx";
import { TONE_TEXT } from "@/ui/state-table.ts";

/** A job's items by outcome, as a bar and its legend. */
export function ShareList({ shares }: { readonly shares: readonly Share[] }) {
  return (
    <>
      <Distribution shares={shares} className="mt-3" />
      <ul className="mt-2 text-12">
        {shares
          .filter(({ count }) => count > 0)
          .map(({ label, count, tone }) => (
            <li key={`${label} ${tone}`} className="flex items-center gap-2 py-0.5">
              <span className={TONE_TEXT[tone]} aria-hidden>
                ■
              </span>
              <span>{label}</span>
              <b className="ml-auto font-strong">{formatCount(count)}</b>
            </li>
          ))}
      </ul>
    </>
  );
}
