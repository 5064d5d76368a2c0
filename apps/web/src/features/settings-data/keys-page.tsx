"use client";

import { useQuery } from "@tanstack/react-query";
import { ForAdmins } from "@/components/for-admins.tsx";
import { formatCount, formatPlural } from "@/lib/format-number.ts";
import { QueryView } from "@/trpc/query-view.tsx";
import { type RouterOutputs, useTRPC } from "@/trpc/react.tsx";
import { Card } from "@/ui/card.tsx";
import { ToneChip } from "@/ui/chip.tsx";
import { EmptyState } from "@/ui/empty-state.tsx";
import { Note } from "@/ui/note.tsx";
import { PageTitle } from "@/ui/page-title.tsx";
import type { Tone } from "@/ui/state-table.ts";
import { Table, TableHead, Td, Th, Tr } from "@/ui/table.tsx";

type SealKeys = RouterOutputs["settings"]["sealKeys"];
type State = SealKeys["keys"][number]["state"];

const STATES = {
  current: { words: "encrypts and decrypts", tone: "green" },
  opens: { words: "decrypts only", tone: "plain" },
  wrong: { words: "wrong secret", tone: "red" },
  missing: { words: "missing", tone: "red" },
} as const satisfies Record<State, { words: string; tone: Tone }>;

/** Lists the keys that seal dead letter originals and alert channel secrets. Key values are never shown. */
export function KeysPage() {
  return (
    <>
      <PageTitle
        title="Seal keys"
        sub="as configured for the console; workers are configured separately"
      />
      <ForAdmins what="the state of seal keys">
        <Keys />
      </ForAdmins>
    </>
  );
}

function Keys() {
  const trpc = useTRPC();
  const query = useQuery(trpc.settings.sealKeys.queryOptions());
  return (
    <QueryView query={query} what="the keys' state" consequence="There may be keys." rows={4}>
      {(keys) => <KeysCard keys={keys} />}
    </QueryView>
  );
}

function KeysCard({ keys: { hasKeys, keys, unsealedLetters } }: { readonly keys: SealKeys }) {
  return (
    <>
      {!hasKeys && (
        <Note kind="warn" title="The console has no seal keys.">
          It cannot unseal originals or store alert channels. Set SAGASCOPE_SEAL_KEYS, for workers
          too.
        </Note>
      )}
      {keys.some(({ state }) => state === "missing" || state === "wrong") && (
        <Note kind="bad" title="A key that is still in use is missing.">
          Its data cannot be decrypted until the key is restored to SAGASCOPE_SEAL_KEYS.
        </Note>
      )}
      {unsealedLetters > 0 && (
        <Note kind="info" className="max-w-180">
          Of {formatPlural(unsealedLetters, "open dead letter")} no original was kept: nothing had
          to be masked, or no key was configured.
        </Note>
      )}
      <Card label="Seal keys" className="max-w-180">
        {keys.length === 0 ? (
          <EmptyState title="No key has sealed anything." because="filtered" />
        ) : (
          <Table caption="Seal keys">
            <TableHead>
              <Th>Key id</Th>
              <Th>State</Th>
              <Th end>Dead letters</Th>
              <Th end>Alert channels</Th>
            </TableHead>
            <tbody>
              {keys.map(({ keyId, state, letters, channels }) => (
                <Tr key={keyId}>
                  <Td className="mono font-strong">{keyId}</Td>
                  <Td>
                    <ToneChip tone={STATES[state].tone}>{STATES[state].words}</ToneChip>
                  </Td>
                  <Td end>{formatCount(letters)}</Td>
                  <Td end>{formatCount(channels)}</Td>
                </Tr>
              ))}
            </tbody>
          </Table>
        )}
      </Card>
      <p className="max-w-180 text-12 text-ink-3">
        An unused key can be removed. <code className="mono">sagascope seal-keys reseal</code> seals
        dead letters and channels with the current one.
      </p>
    </>
  );
}
