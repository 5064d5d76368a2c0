"use client";

import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { AdminAction, ForAdmins } from "@/components/for-admins.tsx";
import { QueryView } from "@/trpc/query-view.tsx";
import { useTRPC } from "@/trpc/react.tsx";
import { Button } from "@/ui/button.tsx";
import { Card } from "@/ui/card.tsx";
import { Chip } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";
import { Time } from "@/ui/time.tsx";
import { NewToken } from "./tokens/new-token.tsx";
import { RevokeToken } from "./tokens/revoke-token.tsx";
import type { TokenRow } from "./tokens/token-row.ts";

/** Manages API tokens for the CLI, event ingestion and metrics. */
export function TokensPage() {
  const [dialog, setDialog] = useState<{ readonly revoke?: TokenRow }>();
  const close = () => setDialog(undefined);
  return (
    <>
      <PageTitle
        title="API tokens"
        actions={
          <AdminAction>
            <Button kind="solid" glyph="plus" onClick={() => setDialog({})}>
              New token
            </Button>
          </AdminAction>
        }
      />
      <ForAdmins what="API tokens">
        <Tokens onRevoke={(token) => setDialog({ revoke: token })} />
        <NewToken open={dialog !== undefined && !dialog.revoke} onClose={close} />
        {dialog?.revoke && <RevokeToken token={dialog.revoke} onClose={close} />}
      </ForAdmins>
    </>
  );
}

function Tokens({ onRevoke }: { readonly onRevoke: (token: TokenRow) => void }) {
  const trpc = useTRPC();
  const query = useQuery(trpc.tokens.list.queryOptions());
  return (
    <Card label="API tokens" className="overflow-x-auto">
      <QueryView query={query} what="tokens" consequence="Existing tokens are unaffected." rows={5}>
        {({ tokens }) =>
          tokens.length === 0 ? (
            <EmptyState title="No tokens yet." because="filtered">
              The command line and services that send events need one.
            </EmptyState>
          ) : (
            <Table caption="API tokens">
              <TableHead>
                <Th>Name</Th>
                <Th>Scope</Th>
                <Th className="max-drawer:hidden">Created by</Th>
                <Th className="max-drawer:hidden">Created</Th>
                <Th>Expires</Th>
                <Th>Last used</Th>
                <Th>
                  <span className="sr-only">Revoke</span>
                </Th>
              </TableHead>
              <tbody>
                {tokens.map((token) => (
                  <TokenCells key={token.id} token={token} onRevoke={() => onRevoke(token)} />
                ))}
              </tbody>
            </Table>
          )
        }
      </QueryView>
    </Card>
  );
}

function Limit({
  label,
  names = [],
}: {
  readonly label: string;
  readonly names?: readonly string[];
}) {
  if (names.length === 0) return null;
  return (
    <div className="text-12 text-ink-2">
      {label}: <span className="mono">{names.join(", ")}</span>
    </div>
  );
}

function TokenCells({
  token,
  onRevoke,
}: {
  readonly token: TokenRow;
  readonly onRevoke: () => void;
}) {
  const isOver = token.expiresAt !== null && token.expiresAt.getTime() < Date.now();
  return (
    <Tr>
      <Td>
        <span className="inline-flex items-center gap-2">
          <b className="font-strong">{token.name}</b>
          {token.revokedAt ? (
            <Chip tone="red">Revoked</Chip>
          ) : (
            isOver && <Chip tone="amber">Expired</Chip>
          )}
        </span>
      </Td>
      <Td className="py-1.5 whitespace-normal!">
        <span className="mono">{token.scopes.join(", ")}</span>
        <Limit label="Machines" names={token.machines} />
        <Limit label="Topics" names={token.topics} />
      </Td>
      <Td className="max-drawer:hidden">{token.createdBy}</Td>
      <Td className="max-drawer:hidden">
        <Time at={token.createdAt} show="age" />
      </Td>
      <Td>
        {token.expiresAt ? (
          <Time at={token.expiresAt} show="moment" />
        ) : (
          <span className="text-ink-3">never</span>
        )}
      </Td>
      <Td>
        {token.lastUsedAt ? (
          <Time at={token.lastUsedAt} show="age" />
        ) : (
          <span className="text-ink-3">not used</span>
        )}
      </Td>
      <Td end>
        {!token.revokedAt && (
          <Button size="sm" onClick={onRevoke} aria-label={`Revoke ${token.name}`}>
            Revoke…
          </Button>
        )}
      </Td>
    </Tr>
  );
}
