import { type FormEvent, useState } from "react";
import { messageOf } from "@/trpc/query-view.tsx";
import { Button } from "@/ui/button.tsx";
import { Checkbox, TextField } from "@/ui/field.tsx";
import type { useViews, ViewPage } from "./use-views.ts";

const NAME_MAX = 80;

/** Saves the page's current view under a name. Replacing a view takes a button of its own. */
export function SaveViewForm(props: {
  readonly page: ViewPage;
  readonly query: string;
  readonly views: ReturnType<typeof useViews>;
}) {
  const { page, query, views } = props;
  const [name, setName] = useState("");
  const [forAll, setForAll] = useState(false);
  const change = forAll ? views.share : views.save;
  const isTaken = views.views.data?.views.some(
    (view) => view.name === name.trim() && view.shared === forAll,
  );
  const save = (form: HTMLFormElement | null, isNew: boolean): void => {
    // Move the focus to the input. The button is about to be disabled, which would drop the focus out of the panel.
    form?.querySelector("input")?.focus();
    change.mutate({ page, name: name.trim(), query, isNew }, { onSuccess: () => setName("") });
  };
  const onSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (name.trim() !== "") save(event.currentTarget, true);
  };
  return (
    <form onSubmit={onSubmit} className="flex flex-col gap-2 px-[9px] py-1.5">
      <TextField
        label="Save this view as"
        value={name}
        maxLength={NAME_MAX}
        onChange={(event) => setName(event.target.value)}
        error={change.isError ? messageOf(change.error) : undefined}
      />
      {views.mayShare && (
        <Checkbox
          label="Share with everyone (audited)"
          checked={forAll}
          onChange={(event) => setForAll(event.target.checked)}
        />
      )}
      <Button type="submit" size="sm" disabled={name.trim() === "" || change.isPending}>
        {forAll ? "Share view" : "Save view"}
      </Button>
      {isTaken && (
        <Button
          type="button"
          size="sm"
          disabled={change.isPending}
          onClick={(event) => save(event.currentTarget.form, false)}
        >
          Replace the existing view
        </Button>
      )}
    </form>
  );
}
