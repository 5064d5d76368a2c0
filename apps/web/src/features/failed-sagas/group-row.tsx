import type { ReactNode } from "react";

/** The layout of a group of failures or retries. */
export function GroupRow(props: {
  readonly id: string;
  readonly title: string;
  readonly chips?: ReactNode;
  readonly summary: ReactNode;
  /** One instance of the group. */
  readonly example: ReactNode;
  /** The buttons. */
  readonly children: ReactNode;
}) {
  return (
    <li
      data-row={props.id}
      className="flex flex-wrap items-center gap-x-4 gap-y-2 border-b border-line px-3.5 py-3"
    >
      <div className="grid min-w-0 flex-[1_1_22rem] gap-1 wrap-anywhere">
        <div className="flex flex-wrap items-center gap-2">
          <h2 className="text-14 font-strong">{props.title}</h2>
          {props.chips}
        </div>
        <p className="text-ink-2">{props.summary}</p>
        <p className="text-12 text-ink-2">{props.example}</p>
      </div>
      <div className="flex flex-none gap-2">{props.children}</div>
    </li>
  );
}
