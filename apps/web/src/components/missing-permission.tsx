import { Note } from "@/ui/note.tsx";

/** Shown in place of controls that the user's role does not allow. */
export function MissingPermission(props: {
  readonly roleName: string | undefined;
  /** What the missing controls do, to complete "The role may not …". */
  readonly action: string;
  readonly className?: string;
}) {
  const { roleName, action, className } = props;
  const role = roleName === undefined ? "Your role" : `The role ${roleName}`;
  return (
    <Note kind="info" className={className} title={`${role} may not ${action}.`}>
      An admin can change your role under Settings, Users.
    </Note>
  );
}
