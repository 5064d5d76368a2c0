"use client";

import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { AdminAction, ForAdmins } from "@/components/for-admins.tsx";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { ApprovalSetting } from "./roles/approval-setting.tsx";
import { PERMISSION_LABELS } from "./roles/permission-labels.ts";
import { RoleDialog } from "./roles/role-dialog.tsx";
import type { RoleRow } from "./roles/role-row.ts";

export function RolesPage() {
  const [dialog, setDialog] = useState<{ readonly role?: RoleRow }>();
  return (
    <>
      <PageTitle
        title="Roles"
        actions={
          <AdminAction>
            <Button kind="solid" glyph="plus" onClick={() => setDialog({})}>
              New role
            </Button>
          </AdminAction>
        }
      />
      <ForAdmins what="roles">
        <Roles onChange={(role) => setDialog({ role })} />
        <ApprovalSetting />
        <RoleDialog
          open={dialog !== undefined}
          role={dialog?.role}
          onClose={() => setDialog(undefined)}
        />
      </ForAdmins>
    </>
  );
}

function Roles({ onChange }: { readonly onChange: (role: RoleRow) => void }) {
  const trpc = useTRPC();
  const query = useQuery(trpc.roles.list.queryOptions());
  return (
    <Card label="Roles" className="overflow-x-auto">
      <QueryView query={query} what="roles" consequence="Existing roles still apply." rows={4}>
        {(roles) => (
          <Table caption="Roles">
            <TableHead>
              <Th>Role</Th>
              <Th>Permissions</Th>
              <Th>Machines and sources</Th>
              <Th end>Users</Th>
              <Th>
                <span className="sr-only">Change</span>
              </Th>
            </TableHead>
            <tbody>
              {roles.map((role) => (
                <RoleCells key={role.name} role={role} onChange={() => onChange(role)} />
              ))}
            </tbody>
          </Table>
        )}
      </QueryView>
    </Card>
  );
}

function RoleCells({ role, onChange }: { readonly role: RoleRow; readonly onChange: () => void }) {
  const may = role.permissions.map((each) => PERMISSION_LABELS[each]).join(", ");
  return (
    <Tr>
      <Td className="py-1.5 align-top">
        <b className="font-strong">{role.name}</b>
      </Td>
      <Td className="py-1.5 align-top whitespace-normal!">
        {role.description && <span className="block">{role.description}</span>}
        <span className="text-ink-3">{may}</span>
      </Td>
      <Td className="py-1.5 align-top whitespace-normal!">
        {role.machines.length > 0 ? (
          <span className="mono">{role.machines.join(", ")}</span>
        ) : (
          <span className="text-ink-3">all</span>
        )}
      </Td>
      <Td end className="py-1.5 align-top">
        {role.people}
      </Td>
      <Td end className="py-1.5 align-top">
        {role.isBuiltIn ? (
          <span className="text-ink-3">built in</span>
        ) : (
          <Button size="sm" onClick={onChange} aria-label={`Change ${role.name}`}>
            Change…
          </Button>
        )}
      </Td>
    </Tr>
  );
}
