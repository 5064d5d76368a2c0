import { Button } from "@/ui/button.tsx";
import { Chip } from "@/ui/chip.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { useSignInMethods } from "../use-sign-in-methods.ts";
import type { UserRow } from "./user-row.ts";

const STATES = {
  active: undefined,
  invited: { tone: "teal", word: "Invited" },
  disabled: { tone: "red", word: "Disabled" },
} as const;

export function UsersTable(props: {
  readonly users: readonly UserRow[];
  readonly onChange: (user: UserRow) => void;
}) {
  return (
    <Table caption="Users">
      <TableHead>
        <Th>Name</Th>
        <Th>E-mail</Th>
        <Th>Role</Th>
        <Th>Signs in with</Th>
        <Th end className="max-drawer:hidden">
          Sessions
        </Th>
        <Th className="max-drawer:hidden">Last seen</Th>
        <Th>
          <span className="sr-only">Change</span>
        </Th>
      </TableHead>
      <tbody>
        {props.users.map((user) => (
          <UserCells key={user.id} user={user} onChange={() => props.onChange(user)} />
        ))}
      </tbody>
    </Table>
  );
}

function UserCells({ user, onChange }: { readonly user: UserRow; readonly onChange: () => void }) {
  const state = STATES[user.state];
  const isSsoOnly = useSignInMethods()?.isSsoOnly === true;
  const none = user.state === "active" && !isSsoOnly ? "password reset pending" : "nothing yet";
  const unused = user.hasPassword ? "password (turned off)" : none;
  return (
    <Tr>
      <Td>
        <span className="inline-flex items-center gap-2">
          <b className="font-strong">{user.name}</b>
          {state && <Chip tone={state.tone}>{state.word}</Chip>}
          {user.hasUnverifiedIdentity && <Chip tone="amber">Unverified</Chip>}
        </span>
      </Td>
      <Td>{user.email}</Td>
      <Td>{user.role ?? <span className="text-ink-3">none</span>}</Td>
      <Td className="text-ink-2">
        {signInMethodsLabel(user, isSsoOnly) || <span className="text-ink-3">{unused}</span>}
      </Td>
      <Td end className="max-drawer:hidden">
        {user.sessions}
      </Td>
      <Td className="max-drawer:hidden">
        {user.lastSeenAt ? (
          <Time at={user.lastSeenAt} show="age" />
        ) : (
          <span className="text-ink-3">not signed in</span>
        )}
      </Td>
      <Td end>
        <Button size="sm" onClick={onChange} aria-label={`Change ${user.name}`}>
          Change…
        </Button>
      </Td>
    </Tr>
  );
}

function signInMethodsLabel(user: UserRow, isSsoOnly: boolean): string {
  const ways = [
    !isSsoOnly && user.hasPassword && (user.hasSecondFactor ? "password and code" : "password"),
    user.hasCompanySignIn && "single sign-on",
  ];
  return ways.filter(Boolean).join(", ");
}
