import { Kbd } from "../../../ui/kbd.tsx";

/** The palette's keyboard shortcuts and search prefixes. */
export function PaletteFoot(props: {
  readonly only: string | undefined;
  readonly pinned: boolean | undefined;
}) {
  const { only, pinned } = props;
  return (
    <div className="flex h-9.5 flex-none items-center gap-4.5 border-t border-line px-4.5 text-11 text-ink-3 max-narrow:hidden">
      <Hint keys="ArrowUp ArrowDown" words="move" />
      <Hint keys="Enter" words="open" />
      <Hint keys="Meta Enter" words="new tab" />
      <Hint keys="Tab" words={only ? `only ${only.toLowerCase()}` : "narrow by kind"} />
      {pinned !== undefined && <Hint keys="Alt P" words={pinned ? "unpin" : "pin"} />}
      <span className="ml-auto truncate max-drawer:hidden">
        <span className="mono">type: id: corr: letter: machine:</span> to search one kind
      </span>
    </div>
  );
}

function Hint({ keys, words }: { readonly keys: string; readonly words: string }) {
  return (
    <span className="inline-flex flex-none items-center gap-1">
      <Kbd keys={keys} />
      {words}
    </span>
  );
}
