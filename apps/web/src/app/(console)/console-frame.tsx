"use client";

import type { ReactNode } from "react";
import { bannersOf } from "@/features/live/banners.tsx";
import { useIncidentCount } from "@/features/overview/use-situation.ts";
import { HitPreview } from "@/features/search/hit-preview.tsx";
import { usePalettePins } from "@/features/search/use-palette-pins.ts";
import { usePaletteSearch } from "@/features/search/use-palette-search.ts";
import { useRecordVisits } from "@/features/search/use-places.ts";
import { useSiblingSearch } from "@/features/search/use-sibling-search.ts";
import { ReviewBanner } from "@/features/settings-access/review-notice.tsx";
import { AppShell } from "@/features/shell/app-shell.tsx";
import type { ShellUser } from "@/features/shell/nav-entry.ts";
import { signOut } from "@/features/sign-in/sign-in.ts";
import { useLiveState } from "@/trpc/live-provider.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useLiveQuery } from "@/trpc/use-live-query.ts";
import { useMe } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Note } from "@/ui/note.tsx";
import { navSections } from "./nav.ts";

const REFRESH_MS = 1_000; // the banners need not update faster

/** Supplies the app shell with its data: counts, live status and search. */
export function ConsoleFrame(props: {
  readonly user: ShellUser;
  /** Whether the user is an admin and some accounts are waiting for an admin's review. */
  readonly needsReview?: boolean;
  readonly children: ReactNode;
}) {
  const trpc = useTRPC();
  const { state, waiting, pause, resume } = useLiveState();
  const search = usePaletteSearch();
  useRecordVisits();
  const { data: counts, error } = useLiveQuery(
    trpc.shell.counts.queryOptions(),
    { anyInstance: true, deadLetters: true, workers: true },
    { intervalMs: REFRESH_MS },
  );
  const me = useMe();
  const incidentCount = useIncidentCount();
  // Without "always", a browser that is offline would postpone the request and show nothing.
  const leaving = useMutation({ mutationFn: signOut, networkMode: "always" });
  const banners = bannersOf(state, counts?.workersAlive, error ? messageOf(error) : undefined);
  return (
    <AppShell
      project={{ name: projectName(counts?.projects) }}
      nav={navSections(counts ?? {}, incidentCount, me.data)}
      user={props.user}
      onSignOut={() => leaving.mutate()}
      live={error && state !== "paused" ? "unavailable" : state}
      waiting={waiting}
      onToggleLive={state === "paused" ? resume : pause}
      palette={{
        search,
        Preview: HitPreview,
        usePins: usePalettePins,
        useSiblings: useSiblingSearch,
      }}
      banner={
        <>
          {leaving.isError && (
            <Note
              kind="bad"
              title="You are still signed in."
              action={
                <Button size="sm" onClick={() => leaving.mutate()}>
                  Sign out
                </Button>
              }
            >
              {leaving.error.message}
            </Note>
          )}
          {banners}
          {props.needsReview && <ReviewBanner />}
        </>
      }
    >
      {props.children}
    </AppShell>
  );
}

function projectName(projects: readonly string[] | undefined): string {
  if (!projects) return "…";
  if (projects.length > 1) return `${projects.length} projects`;
  return projects[0] ?? "no project yet";
}
