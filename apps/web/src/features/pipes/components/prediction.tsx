import type { ReactNode } from "react";

/** What an action on a feed, schedule or worker would do, with the equivalent CLI command. */
export function Prediction(props: { readonly command?: string; readonly children: ReactNode }) {
  return (
    <>
      <div role="status" className="rounded-2 bg-surface-2 px-3 py-2 text-12 leading-[20px]">
        {props.children ?? (
          <span className="text-ink-3">A dry run shows the result without changing anything.</span>
        )}
      </div>
      {props.command && <code className="mono text-ink-3">{props.command}</code>}
    </>
  );
}
