import { useQuery } from "@tanstack/react-query";
import { type RouterOutputs, useTRPC } from "./react.tsx";

export type Permission = RouterOutputs["session"]["me"]["permissions"][number];

/** The signed-in user's role and permissions. They are read again on window focus and after a 403. */
export function useMe() {
  return useQuery(useTRPC().session.me.queryOptions());
}

/** Whether the user's role is limited to machines, so that what it does not find may only be hidden. */
export function useIsLimitedRole(): boolean {
  return useMe().data?.machines !== undefined;
}

/** Whether the user may open the audit log, which cannot be filtered by machine; false while that is unknown. */
export function useMayReadAudit(): boolean {
  const isLimited = useIsLimitedRole();
  return useHasPermission("readAudit") && !isLimited;
}

/** Whether the user has a permission; false while that is unknown. The server enforces permissions regardless. */
export function useHasPermission(permission: Permission): boolean {
  return useMe().data?.permissions.includes(permission) ?? false;
}
