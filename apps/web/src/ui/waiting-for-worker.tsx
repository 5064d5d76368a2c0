import { Note } from "./note.tsx";
import { Time } from "./time.tsx";

/** Shown in place of a command's report while no worker has answered the command. */
export function WaitingForWorker(props: {
  readonly command: { readonly commandId: string; readonly requestedAt: Date };
}) {
  return (
    <Note kind="warn" className="m-3.5" title="Waiting for a worker.">
      Only workers can run this machine’s code, and none has responded since{" "}
      <Time at={props.command.requestedAt} />. The result will appear here.
      <span className="mono mt-1 block text-[10.5px] text-ink-3">{props.command.commandId}</span>
    </Note>
  );
}
