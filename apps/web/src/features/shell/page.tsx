"use client";

import { Fragment, type ReactNode } from "react";
import { cx } from "../../lib/cx.ts";
import { Glyph } from "../../ui/glyph.tsx";
import { Kbd } from "../../ui/kbd.tsx";
import { Link } from "../../ui/link.tsx";
import { LiveDot } from "./live-dot.tsx";
import { useShell } from "./shell-context.ts";
import { ZoneSwitch } from "./zone-switch.tsx";

/** A breadcrumb. The last one has no link. */
export interface Crumb {
  readonly label: string;
  readonly href?: string;
}

/**
 * A page inside the shell: a header with breadcrumbs, search and the live indicator, above the content. The `fit`
 * layout limits the page to one screen so that its panels scroll (at widths from 1100 px); `flow` lets it grow.
 */
export function Page(props: {
  readonly crumbs: readonly Crumb[];
  readonly layout?: "fit" | "flow";
  readonly children: ReactNode;
}) {
  return (
    <>
      <header className="sticky top-0 z-10 flex h-12 flex-none items-center gap-3 border-b border-line bg-bg pr-4 pl-5 max-narrow:gap-1 max-narrow:pr-1 max-narrow:pl-2.5">
        <Crumbs crumbs={props.crumbs} />
        <SearchButton />
        <ZoneSwitch /> <LiveDot />
      </header>
      <main
        id="content"
        className={cx(
          "flex flex-none flex-col gap-3.5 px-5 pt-4 pb-5 max-narrow:px-2.5",
          props.layout === "fit" &&
            "drawer:h-[852px] drawer:min-h-0 drawer:flex-[1_0_852px] drawer:overflow-hidden",
        )}
      >
        {props.children}
      </main>
    </>
  );
}

function Crumbs({ crumbs }: { readonly crumbs: readonly Crumb[] }) {
  return (
    <nav
      aria-label="Breadcrumb"
      className="flex min-w-0 items-center gap-[7px] whitespace-nowrap text-ink-3"
    >
      {crumbs.map(({ label, href }, index) => (
        <Fragment key={`${href} ${label}`}>
          {index > 0 && <span aria-hidden="true">/</span>}
          {href ? (
            <Link href={href} className="text-ink-2 hover:text-ink max-narrow:truncate">
              {label}
            </Link>
          ) : (
            <b aria-current="page" className="truncate font-strong text-ink">
              {label}
            </b>
          )}
        </Fragment>
      ))}
    </nav>
  );
}

function SearchButton() {
  const { openPalette } = useShell();
  return (
    <button
      type="button"
      onClick={openPalette}
      aria-keyshortcuts="Meta+K Control+K /"
      className="ml-auto flex h-7.5 w-84 min-w-0 flex-initial items-center gap-2 rounded-2 border border-line-strong bg-surface pr-1.5 pl-2.5 text-left text-ink-3 hover:border-line-control max-narrow:w-9 max-narrow:flex-none"
    >
      <Glyph name="search" size="sm" />
      <span className="sr-only">Search</span>
      <span className="contents max-narrow:hidden">
        <span className="min-w-0 flex-1 truncate">Subject, customer, error text, id…</span>
        <Kbd keys="Meta K" />
      </span>
    </button>
  );
}
