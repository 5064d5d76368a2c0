import { CopyButton } from "./copy-button.tsx";

export function CommandBlock(props: { readonly label: string; readonly command: string }) {
  return (
    <div className="flex items-start gap-1 rounded-2 bg-surface-2 py-1.5 pr-1.5 pl-3 inset-ring inset-ring-line">
      <pre className="mono min-w-0 flex-1 py-0.5 text-12 leading-[19px] whitespace-pre-wrap wrap-anywhere">
        {props.command}
      </pre>
      <CopyButton iconOnly label={props.label} text={props.command} />
    </div>
  );
}
