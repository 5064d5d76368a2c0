import type {
  ImportedLetter,
  ImportedLetterStore,
  LetterPage,
} from "../../../ports/imported-letter-store.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { letterKey, resolveLetter } from "../commit/write-letters.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { toLetterRecord } from "../operations/to-letter-record.ts";
import type { CommandRow, LetterRow } from "../rows.ts";

type Filter = (row: LetterRow) => boolean;

/** {@link ImportedLetterStore} in process memory. */
export function memoryImportedLetters(db: MemoryDatabase, project: string): ImportedLetterStore {
  const rows = (filter: Filter): readonly LetterRow[] =>
    db.letters
      .rows()
      .filter((row) => row.project === project && row.source === "external" && filter(row))
      .sort((first, second) => (first.id < second.id ? -1 : 1));
  const list = async (filter: Filter): Promise<readonly ImportedLetter[]> =>
    rows(filter).map((row) => ({ ...toLetterRecord(row), deliveryIds: row.deliveryIds ?? [] }));
  const page = async ({ source, afterId, limit }: LetterPage, filter: Filter) =>
    (await list((row) => row.consumer === source && row.id > afterId && filter(row))).slice(
      0,
      limit,
    );
  const unfinished = (): readonly CommandRow[] =>
    db.commands
      .rows()
      .filter((row) => row.project === project && ["waiting", "running"].includes(row.status));
  return {
    async listEventTypes(event) {
      const names = ["id", "source", "subject", "topic"] as const;
      const found = db.events
        .rows()
        .filter((row) => names.every((name) => row[name] === event[name]));
      return [...new Set(found.map(({ type }) => type))];
    },
    listByMessageKeys: (keys) => list((row) => keys.some((key) => key === row.messageKey)),
    listByWorkKeys: (source, keys) =>
      list((row) => row.consumer === source && keys.includes(row.workKey)),
    listOpen: (wanted) => page(wanted, (row) => row.resolvedAtMs === undefined),
    listWithoutMessageKey: (wanted) => page(wanted, (row) => row.messageKey === undefined),
    async listDeliveryIds({ source, messageKeys, workKeys, anyOf }) {
      const found = rows(
        ({ consumer, messageKey, workKey, deliveryIds = [] }) =>
          consumer === source &&
          (messageKeys.some((key) => key === messageKey) || workKeys.includes(workKey)) &&
          deliveryIds.some((id) => anyOf.includes(id)),
      );
      return new Map(found.map((row) => [row.id, row.deliveryIds ?? []]));
    },
    replaceDeliveryIds: async (letterId, before, after) =>
      db.transaction(() => {
        const [row] = rows(({ id }) => id === letterId);
        if (row === undefined || row.deliveryIds?.join() !== before.join()) return false;
        db.letters.put(letterKey(row), { ...row, deliveryIds: after });
        return true;
      }),
    setMessageKeys: async (keys) =>
      db.transaction(() => {
        const byId = new Map(keys);
        for (const row of rows(({ id, messageKey }) => byId.has(id) && messageKey === undefined))
          db.letters.put(letterKey(row), { ...row, messageKey: byId.get(row.id) });
      }),
    reserveMessage: async (commandId, messageKey) =>
      db.transaction(() => {
        const own = db.commands.get(commandId);
        const isTaken = unfinished().some((row) => row !== own && row.messageKey === messageKey);
        if (own?.status !== "running" || isTaken) return false;
        db.commands.put(commandId, { ...own, messageKey });
        return true;
      }),
    close: async (closures) =>
      db.transaction(() => {
        for (const closure of closures) {
          const { letterId, occurrences } = closure;
          const [letter] = rows((row) => row.id === letterId && row.resolvedAtMs === undefined);
          const isTarget = unfinished().some(
            (row) => !row.dryRun && row.target.letterId === letterId,
          );
          if (letter?.occurrences !== occurrences || isTarget) continue;
          resolveLetter(db, closure);
          appendAudit(db, [closure.audit]);
        }
      }),
  };
}
