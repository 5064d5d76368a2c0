import { useQuery } from "@tanstack/react-query";
import { paths } from "@/lib/paths.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { Link } from "@/ui/link.tsx";

/** Links to the paths of the subjects that a text names in full, as `102` names `claim-102`. */
export function MeantSubjects({ text }: { readonly text: string }) {
  const { data } = useQuery(useTRPC().search.all.queryOptions({ text }));
  const hits = data?.groups.find(({ kind }) => kind === "subject")?.hits ?? [];
  return hits
    .filter(({ id, exact }) => exact && id !== text)
    .map(({ id }) => (
      <Link key={id} href={paths.choreography({ subject: id })} className="link block w-fit">
        Show the path of {id}
      </Link>
    ));
}
