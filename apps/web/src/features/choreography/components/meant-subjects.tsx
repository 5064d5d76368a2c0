import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { Link } from "@/ui/link.tsx";

/** Opens the path of the subject that a text names in full, as `102` names `claim-102`, or links to each of several. */
export function MeantSubjects({ text }: { readonly text: string }) {
  const { data } = useQuery(useTRPC().search.all.queryOptions({ text }));
  const hits = data?.groups.find(({ kind }) => kind === "subject")?.hits ?? [];
  const meant = hits.filter(({ id, exact }) => exact && id !== text);
  const only = meant.length === 1 ? meant[0]?.id : undefined;
  const { set } = useUrlParams();
  useEffect(() => {
    if (only !== undefined) set({ subject: only });
  }, [only, set]);
  return meant.map(({ id }) => (
    <Link key={id} href={paths.choreography({ subject: id })} className="link block w-fit">
      Show the path of {id}
    </Link>
  ));
}
