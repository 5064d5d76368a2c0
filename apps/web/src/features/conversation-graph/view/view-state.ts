import type { UrlParams } from "../../../lib/use-url-params.ts";
import type { ConversationViewName } from "../layout/draw-conversation.ts";
import type { Folding, GraphItem, Grouping } from "../layout/fold-envelopes.ts";

/** The user's view choices, all of which are stored in the URL. */
export interface ViewState {
  /** Undefined until the user chooses one. */
  readonly view: ConversationViewName | undefined;
  readonly folding: Omit<Folding, "reveal">;
  readonly showPath: boolean;
  readonly showsGenerated: boolean;
}

/** URL parameters to set. */
export type ViewChange = Readonly<Record<string, string | undefined>>;

/** Links from earlier releases may name the time view, which no longer exists. */
const VIEWS = new Map<string, ConversationViewName>([
  ["graph", "graph"],
  ["sequence", "sequence"],
  ["time", "graph"],
]);
const GROUPINGS: readonly string[] = ["lane", "none"] satisfies Grouping[];
/** The most box keys stored per URL parameter, which keeps the URL under 1,500 characters. */
const KEYS_MAX = 100;
const PAGES_MAX = 99;
const ENTRY = /^([a-z0-9]{1,7})(?:~(\d{1,2}))?$/;

/** Reads the view state from the URL. Invalid values fall back to their defaults. */
export function readViewState(get: UrlParams["get"]): ViewState {
  const by = get("group") ?? "";
  return {
    view: VIEWS.get(get("view") ?? ""),
    folding: {
      by: GROUPINGS.includes(by) ? (by as Grouping) : "type",
      opened: Object.fromEntries(entriesOf(get("open"))),
      shut: entriesOf(get("shut")).map(([key]) => key),
    },
    showPath: get("path") !== "off",
    showsGenerated: get("generated") === "on",
  };
}

/** Show one more page of a stack. */
export function unfold({ folding }: ViewState, group: string): ViewChange {
  const pages = Math.min(PAGES_MAX, (folding.opened[group] ?? 0) + 1);
  return { open: formatOpened({ ...folding.opened, [group]: pages }) };
}

/** Expands or collapses a box's descendants. */
export function toggle({ folding }: ViewState, { key, isCollapsed }: GraphItem): ViewChange {
  const { [key]: _pages, ...others } = folding.opened;
  const shut = folding.shut.filter((one) => one !== key);
  if (!isCollapsed)
    return { open: formatOpened(others), shut: [...shut, key].slice(-KEYS_MAX).join(".") };
  // To expand a box that the user collapsed, removing it from `shut` is enough. A box that was collapsed by the box
  // limit must be added to `open`.
  const wasCollapsedByUser = shut.length < folding.shut.length;
  return {
    open: formatOpened(wasCollapsedByUser ? others : { ...others, [key]: 1 }),
    shut: shut.join("."),
  };
}

function formatOpened(opened: Readonly<Record<string, number>>): string {
  return Object.entries(opened)
    .slice(-KEYS_MAX)
    .map(([key, pages]) => (pages === 1 ? key : `${key}~${pages}`))
    .join(".");
}

function entriesOf(text = ""): readonly (readonly [string, number])[] {
  return text
    .split(".")
    .slice(0, KEYS_MAX)
    .flatMap((entry) => {
      const [, key, pages = "1"] = ENTRY.exec(entry) ?? [];
      return key === undefined ? [] : [[key, Number(pages)] as const];
    });
}
