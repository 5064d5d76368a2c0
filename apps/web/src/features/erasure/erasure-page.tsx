"use client";

import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { ForAdmins } from "@/components/for-admins.tsx";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { useIsLimitedRole } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { ErasureReport } from "./erasure-report.tsx";
import { TargetForm } from "./target-form.tsx";

/**
 * Erases one customer's data in two steps: a dry run, then the erasure. The URL holds only the dry run's id, never the
 * customer's name.
 */
export function ErasurePage() {
  const params = useUrlParams();
  const id = params.get("id");
  const isLimited = useIsLimitedRole();
  const show = (next: string | undefined) => params.set({ id: next }, "push");
  return (
    <>
      <PageTitle
        title="Erase a customer"
        sub="a dry run comes first; the erasure cannot be undone"
        actions={
          id !== undefined &&
          !isLimited && <Button onClick={() => show(undefined)}>New dry run</Button>
        }
      />
      <ForAdmins what="erasures" permission="erase">
        {isLimited ? (
          <EmptyState
            title="Your role is limited to some machines, so it cannot erase."
            because="filtered"
          >
            An erasure searches all machines. An admin can change your role under Settings, Users.
          </EmptyState>
        ) : id === undefined ? (
          <TargetForm onPlanned={show} />
        ) : (
          <Frozen key={id} id={id} onPlanned={show} />
        )}
      </ForAdmins>
    </>
  );
}

/** The form above a dry run's result can fill the screen. */
function reveal(result: HTMLElement | null): void {
  result?.scrollIntoView();
}

function Frozen(props: { readonly id: string; readonly onPlanned: (id: string) => void }) {
  const trpc = useTRPC();
  const [isEdited, setIsEdited] = useState(false);
  const query = useQuery(trpc.erasure.get.queryOptions({ id: props.id }, { staleTime: 0 }));
  return (
    <QueryView query={query} what="the erasure" consequence="It may have been applied." rows={6}>
      {(erasure) => {
        if (erasure === null) return <Note kind="warn">There is no dry run with this id.</Note>;
        if (erasure.status === "expired") {
          return (
            <Note kind="warn" title="This dry run has expired.">
              It is older than a day, or another erasure removed this customer. It deleted nothing.
            </Note>
          );
        }
        return (
          <>
            {erasure.plan && (
              <TargetForm
                dryRun={erasure}
                onChange={() => setIsEdited(true)}
                onPlanned={props.onPlanned}
              />
            )}
            <div ref={erasure.plan && reveal} className="scroll-mt-16">
              <ErasureReport erasure={erasure} isOutdated={isEdited} />
            </div>
          </>
        );
      }}
    </QueryView>
  );
}
