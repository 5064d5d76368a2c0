import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useEffect } from "react";
import { paths } from "@/lib/paths.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { useTRPC } from "@/trpc/react.tsx";
import { ButtonLink } from "@/ui/button.tsx";
import { Link } from "@/ui/link.tsx";
import { Note } from "@/ui/note.tsx";

/**
 * For a text that is no subject: opens the path of the subject that it names, as `102` names `claim-102` and a customer's id
 * names an order, or links to each of several.
 *
 * @param props.hint - why nothing may be recorded, if it names none
 */
export function MeantSubjects(props: { readonly text: string; readonly hint?: ReactNode }) {
  const { text, hint } = props;
  const { data, isPending } = useQuery(useTRPC().search.all.queryOptions({ text }));
  const hits = data?.groups.find(({ kind }) => kind === "subject")?.hits ?? [];
  const meant = hits.filter(({ id, exact }) => exact && id !== text);
  const only = meant.length === 1 ? meant[0]?.id : undefined;
  const { set } = useUrlParams();
  useEffect(() => {
    if (only !== undefined) set({ subject: only });
  }, [only, set]);
  if (isPending || only !== undefined) return null;
  const search = (
    <ButtonLink size="sm" href={paths.search(text)}>
      Search
    </ButtonLink>
  );
  if (meant.length === 0) {
    return (
      <Note kind="info" title="Nothing is recorded for this subject." action={search}>
        Its path appears here when its first event arrives. {hint}
      </Note>
    );
  }
  return (
    <Note
      kind="info"
      title={`Several subjects match ${text}.`}
      action={search}
      className="wrap-anywhere"
    >
      Choose one, or search for more.
      {meant.map(({ id }) => (
        <Link key={id} href={paths.choreography({ subject: id })} className="link block w-fit">
          Show the path of {id}
        </Link>
      ))}
    </Note>
  );
}
