import { Note } from "@/ui/note.tsx";
import { PERMISSION_LABELS } from "./permission-labels.ts";
import type { Permission } from "./use-me.ts";

/** Shown in place of controls that the user's role does not allow. */
export function MissingPermission(props: {
  readonly roleName: string | undefined;
  readonly permission: Permission;
  readonly className: string;
}) {
  const { roleName, permission, className } = props;
  const role = roleName === undefined ? "Your role" : `The role ${roleName}`;
  return (
    <Note
      kind="info"
      className={className}
      title={`${role} may not ${PERMISSION_LABELS[permission]}.`}
    >
      An admin can change your role under Settings, Users.
    </Note>
  );
}
