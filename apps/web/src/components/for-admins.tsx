"use client";

import type { ReactNode } from "react";
import { QueryView } from "@/trpc/query-view.tsx";
import { useHasPermission, useMe } from "@/trpc/use-me.ts";
import { EmptyState } from "@/ui/empty-state.tsx";

/**
 * Renders its children if the user has `permission` (default: administer), and otherwise explains whom to ask. The
 * server enforces permissions regardless.
 */
export function ForAdmins(props: {
  readonly what: string;
  readonly permission?: "erase";
  readonly children: ReactNode;
}) {
  const me = useMe();
  return (
    <QueryView query={me} what="your role" consequence="You may still have permission." rows={4}>
      {({ role, permissions }) =>
        permissions.includes(props.permission ?? "administer") ? (
          props.children
        ) : (
          <EmptyState title={`Your role, ${role}, may not see ${props.what}.`} because="filtered">
            An admin can change your role under Settings, Users.
          </EmptyState>
        )
      }
    </QueryView>
  );
}

/** An action beside a page's title that only admins see. */
export function AdminAction({ children }: { readonly children: ReactNode }) {
  return useHasPermission("administer") ? children : null;
}
