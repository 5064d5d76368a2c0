import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { paths } from "@/lib/paths.ts";
import { ButtonLink } from "@/ui/button.tsx";
import { Menu, MenuItem } from "@/ui/menu.tsx";
import type { Conversation } from "../conversation.ts";

const BUTTONS_MAX = 3;

/** Links to the instances that have no tab: a button each while their machines distinguish them, and otherwise a menu. */
export function ParticipantLinks(props: {
  readonly conversation: Conversation;
  readonly subject: string | undefined;
}) {
  const { participants, participantCount } = props.conversation;
  const others = participants.filter(
    (one) => one.subject !== props.subject && one.relation !== "started",
  );
  const unlisted = participantCount - participants.length;
  const machines = new Set(others.map(({ machineId }) => machineId));
  if (others.length <= BUTTONS_MAX && machines.size === others.length && unlisted === 0)
    return others.map(({ machineId, subject }) => (
      <ButtonLink key={machineId} href={paths.instance(machineId, subject)} after="arrow">
        Open {machineId}
      </ButtonLink>
    ));
  return (
    <Menu
      button={formatPlural(others.length + unlisted, "more instance")}
      buttonClassName="link min-h-6 text-13"
      align="right"
      isList
    >
      {others.map(({ machineId, subject }) => (
        <MenuItem key={`${machineId}/${subject}`} href={paths.instance(machineId, subject)}>
          {machineId} <span className="mono text-ink-2">{subject}</span>
        </MenuItem>
      ))}
      {unlisted > 0 && (
        <MenuItem href={paths.instances()}>
          {formatCount(unlisted)} are not listed: search all instances
        </MenuItem>
      )}
    </Menu>
  );
}
