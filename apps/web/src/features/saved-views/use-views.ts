import { useQuery } from "@tanstack/react-query";
import { type RouterInputs, type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMe } from "@/trpc/use-me.ts";
import { useMutation } from "@/trpc/use-mutation.ts";

/** A page that supports saved views. */
export type ViewPage = RouterInputs["views"]["list"]["page"];
export type SavedView = RouterOutputs["views"]["list"]["views"][number];

/** A page's saved views, with the mutations and permissions for changing them. */
export function useViews(page: ViewPage) {
  const trpc = useTRPC();
  const onSuccess = useReadAgain(trpc.views.list.queryFilter({ page }));
  const views = useQuery(trpc.views.list.queryOptions({ page }));
  const me = useMe();
  return {
    views,
    mayShare:
      me.data?.machines === undefined && (me.data?.permissions.includes("operate") ?? false),
    mayRemove: (view: SavedView) =>
      view.own || (me.data?.permissions.includes("administer") ?? false),
    save: useMutation(trpc.views.save.mutationOptions({ onSuccess })),
    share: useMutation(trpc.views.share.mutationOptions({ onSuccess })),
    remove: useMutation(trpc.views.remove.mutationOptions({ onSuccess })),
  };
}
