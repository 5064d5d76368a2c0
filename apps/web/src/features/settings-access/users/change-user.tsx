"use client";

import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { DialogResult } from "@/components/form-dialog.tsx";
import { messageOf } from "@/trpc/query-view.tsx";
import { type RouterInputs, useTRPC } from "@/trpc/react.tsx";
import { useReadAgain } from "@/trpc/read-again.ts";
import { useMutation } from "@/trpc/use-mutation.ts";
import { Button } from "@/ui/button.tsx";
import { Dialog } from "@/ui/dialog.tsx";
import { Note } from "@/ui/note.tsx";
import { LabelledSelect } from "../components/labelled-select.tsx";
import { useSignInMethods } from "../use-sign-in-methods.ts";
import { describeDisablingUser } from "./describe-disabling-user.ts";
import { OneTimeLink } from "./one-time-link.tsx";
import type { UserRow } from "./user-row.ts";

type Kind = RouterInputs["users"]["change"]["kind"];

/** The dialog with all admin actions for one user. */
export function ChangeUser(props: {
  readonly user: UserRow | undefined;
  readonly onClose: () => void;
}) {
  const { user, onClose } = props;
  const label = user ? `Change ${user.name}` : "Change";
  return (
    <Dialog open={user !== undefined} onClose={onClose} label={label} sub={user?.email}>
      {user && <Changes key={user.id} user={user} onClose={onClose} />}
    </Dialog>
  );
}

function Changes({ user, onClose }: { readonly user: UserRow; readonly onClose: () => void }) {
  const [token, setToken] = useState<string>();
  const { setRole, change, reset, error, isPending } = useChanges(onClose, setToken);
  const { id } = user;
  const ways = useSignInMethods();
  if (token !== undefined) {
    return (
      <DialogResult onClose={onClose}>
        <OneTimeLink token={token} days={user.state === "invited" ? 7 : 1} />
      </DialogResult>
    );
  }
  const button = (kind: Kind, words: string, appearance?: "danger") => (
    <Button size="sm" kind={appearance} disabled={isPending} onClick={() => change({ id, kind })}>
      {words}
    </Button>
  );
  return (
    <div className="flex flex-col overflow-y-auto px-5 py-2">
      <RoleRow user={user} disabled={isPending} onChange={(role) => setRole({ id, role })} />
      {ways?.hasGroupRoles && (
        <Note kind="info" className="mb-3">
          The provider's groups set the role again at each single sign-on.
        </Note>
      )}
      {!ways?.isSsoOnly && user.state !== "disabled" && (
        <Row
          title="Password"
          description={
            user.hasPassword
              ? "Invalidates the password and ends all sessions now; a one-time link sets a new one"
              : "Ends all sessions now; a one-time link sets a password"
          }
        >
          <Button size="sm" disabled={isPending} onClick={() => reset({ id })}>
            {user.hasPassword ? "Reset password" : "Create link"}
          </Button>
        </Row>
      )}
      {!ways?.isSsoOnly && user.hasSecondFactor && (
        <Row
          title="Second factor"
          description="If it is lost: ends all sessions now; the password alone works until the user sets up a new one"
        >
          {button("removeSecondFactor", "Remove")}
        </Row>
      )}
      {user.sessions > 0 && (
        <Row title="Sessions" description="Signs the user out everywhere; they can sign in again">
          {button(
            "endSessions",
            user.sessions === 1 ? "End 1 session" : `End ${user.sessions} sessions`,
          )}
        </Row>
      )}
      <Row
        title="Access"
        description={user.state === "disabled" ? "Cannot sign in" : describeDisablingUser(user)}
      >
        {user.state === "disabled"
          ? button("enable", "Enable")
          : button("disable", `Disable ${user.name}`, "danger")}
      </Row>
      {error && (
        <Note kind="bad" className="mb-2">
          {messageOf(error)}
        </Note>
      )}
    </div>
  );
}

function RoleRow(props: {
  readonly user: UserRow;
  readonly disabled: boolean;
  readonly onChange: (role: string) => void;
}) {
  const trpc = useTRPC();
  const roles = useQuery(trpc.roles.list.queryOptions());
  const [role, setRole] = useState(props.user.role ?? "");
  const names = roles.data?.map(({ name }) => name) ?? [];
  return (
    <Row
      title="Role"
      description={roles.data?.find(({ name }) => name === role)?.description ?? ""}
    >
      <LabelledSelect hideLabel label="Role of this user" value={role} onChange={setRole}>
        {[...new Set([...names, role])].map((name) => (
          <option key={name} value={name}>
            {name || "none"}
          </option>
        ))}
      </LabelledSelect>
      <Button
        size="sm"
        disabled={props.disabled || role === props.user.role}
        onClick={() => props.onChange(role)}
      >
        Change role
      </Button>
    </Row>
  );
}

function Row(props: {
  readonly title: string;
  readonly description: string;
  readonly children: ReactNode;
}) {
  return (
    <div className="flex items-center gap-3 border-line py-3 not-first:border-t">
      <div className="min-w-0 flex-1">
        <b className="block text-12 font-strong">{props.title}</b>
        <span className="text-12 text-ink-3">{props.description}</span>
      </div>
      <div className="flex flex-none items-end gap-2">{props.children}</div>
    </div>
  );
}

/** The user mutations. Each closes the dialog on success, except a password reset, which shows its link. */
function useChanges(onClose: () => void, onLink: (token: string) => void) {
  const trpc = useTRPC();
  const refresh = useReadAgain(trpc.users.list.queryFilter(), trpc.roles.list.queryFilter());
  const onSuccess = () => refresh().then(onClose);
  const setRole = useMutation(trpc.users.setRole.mutationOptions({ onSuccess }));
  const change = useMutation(trpc.users.change.mutationOptions({ onSuccess }));
  const reset = useMutation(
    trpc.users.resetPassword.mutationOptions({
      onSuccess: ({ token }) => refresh().then(() => onLink(token)),
    }),
  );
  return {
    setRole: setRole.mutate,
    change: change.mutate,
    reset: reset.mutate,
    error: setRole.error ?? change.error ?? reset.error,
    isPending: setRole.isPending || change.isPending || reset.isPending,
  };
}
