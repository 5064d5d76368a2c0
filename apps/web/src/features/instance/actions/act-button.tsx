import type { ReactNode } from "react";
import { ACTION_KINDS } from "@/components/command/actions.ts";
import { useKeys } from "@/lib/keys/use-keys.ts";
import { useUrlParams } from "@/lib/use-url-params.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { useMe } from "@/trpc/use-me.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import type { ActionPreview } from "../action-preview.ts";
import type { Moment } from "../instance.ts";
import { ActionDialog } from "./action-dialog.tsx";
import { defaultActionKind } from "./action-kinds.ts";

const PARAM = "act";
/** Opens the dialog without an action. */
const UNCHOSEN = "choose";

/**
 * Opens the action dialog; the selected action is stored in the URL. Users without the `operate` permission get an
 * explanation instead.
 */
export function ActButton(props: {
  readonly moment: Moment;
  /** The past step that the page shows. It is offered as the target of a rewind. */
  readonly pastRevision?: number | undefined;
  readonly renderPreview: (preview: ActionPreview) => ReactNode;
}) {
  const { moment, pastRevision, renderPreview } = props;
  const url = useUrlParams();
  const me = useMe();
  const kind = ACTION_KINDS.find((one) => one === url.get(PARAM));
  const isOpen = kind !== undefined || url.get(PARAM) === UNCHOSEN;
  const open = () =>
    url.set({
      [PARAM]: defaultActionKind({ ...moment, isLive: pastRevision === undefined }) ?? UNCHOSEN,
    });
  const close = () => url.set({ [PARAM]: undefined, call: undefined, entry: undefined });
  useKeys([{ keys: "a", label: "act on the instance", group: "Instance", run: open }]);
  const mayOperate = me.data?.permissions.includes("operate");
  return (
    <>
      <Button glyph="send" onClick={open}>
        Act…
      </Button>
      {isOpen && mayOperate === true && (
        <ActionDialog
          moment={moment}
          pastRevision={pastRevision}
          call={url.get("call")}
          entry={url.get("entry")}
          kind={kind}
          onKind={(next) => url.set({ [PARAM]: next })}
          onClose={close}
          renderPreview={renderPreview}
        />
      )}
      {isOpen && mayOperate === undefined && (
        <Dialog open onClose={close} label="Act on the instance">
          <div className="px-5 py-4">
            <QueryView
              query={me}
              what="your permissions"
              consequence="You may still have permission."
              rows={3}
            >
              {() => null}
            </QueryView>
          </div>
        </Dialog>
      )}
      {isOpen && mayOperate === false && (
        <NotAllowed roleName={me.data?.role ?? "none"} onClose={close} />
      )}
    </>
  );
}

function NotAllowed(props: { readonly roleName: string; readonly onClose: () => void }) {
  return (
    <Dialog open onClose={props.onClose} label="You may not act on instances">
      <p className="px-5 py-4">
        Your role, {props.roleName}, is not allowed to. Sending events, resuming, skipping,
        cancelling, undoing, terminating, rewinding and migrating require the operate permission.
        Ask someone who manages users.
      </p>
    </Dialog>
  );
}
