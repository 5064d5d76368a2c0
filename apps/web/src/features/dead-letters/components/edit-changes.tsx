import { JsonInline } from "@/ui/json-view.tsx";
import type { EditStep } from "../edit-patch.ts";

/** The values that an edit removes and adds. */
export function EditChanges(props: {
  readonly patch: readonly EditStep[];
  /** The envelope or message that the patch's paths refer to. */
  readonly before: unknown;
}) {
  const { patch, before } = props;
  return (
    <div>
      <h3 className="mb-1.5 text-13 font-semibold">Changes</h3>
      {patch.length === 0 ? (
        <p className="text-12 text-ink-3">Nothing yet.</p>
      ) : (
        <ul
          aria-label="Changes"
          className="mono overflow-hidden rounded-2 border border-line bg-surface text-[11.5px]"
        >
          {patch.map((step, at) => (
            <Change
              // biome-ignore lint/suspicious/noArrayIndexKey: two steps can be equal, and rows have no state
              key={at}
              step={step}
              before={before}
            />
          ))}
        </ul>
      )}
    </div>
  );
}

function Change({ step, before }: { readonly step: EditStep; readonly before: unknown }) {
  const { op, path, value } = step;
  const name = path.replace(/^\/(?:(?:data|body)\/)?/, "");
  return (
    <>
      {op !== "add" && (
        <li className="flex gap-2 bg-red-tint px-2.5 py-0.5">
          <span aria-hidden>−</span>
          <span className="sr-only">removed</span>
          <span className="min-w-0 wrap-anywhere [&>span]:whitespace-pre-wrap">
            {name} <JsonInline value={(valueAt(before, path) ?? null) as never} />
          </span>
        </li>
      )}
      {op !== "remove" && (
        <li className="flex gap-2 bg-green-tint px-2.5 py-0.5">
          <span aria-hidden>+</span>
          <span className="sr-only">added</span>
          <span className="min-w-0 wrap-anywhere [&>span]:whitespace-pre-wrap">
            {name} <JsonInline value={(value ?? null) as never} />
          </span>
        </li>
      )}
    </>
  );
}

function valueAt(data: unknown, path: string): unknown {
  const names = path
    .split("/")
    .slice(1)
    .map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"));
  return names.reduce<unknown>(
    (at, name) =>
      typeof at === "object" && at !== null ? (at as Record<string, unknown>)[name] : undefined,
    data,
  );
}
