import type { ReactNode } from "react";
import { cx } from "../lib/cx.ts";
import { Table, TableHead, Td, Th } from "./table.tsx";

const INDENT_PX = 14;

/** A field from a JSON Schema. An object's fields follow it in the list, with `depth` + 1. */
export interface SchemaField {
  readonly path: string;
  readonly name: string;
  readonly depth: number;
  readonly type: string;
  readonly isRequired: boolean;
  readonly meaning: string;
}

/** A table of a schema's fields. The caller renders the description cell, and so controls its width. */
export function SchemaFields(props: {
  readonly fields: readonly SchemaField[];
  readonly rowClass?: (field: SchemaField) => string | undefined;
  readonly renderMeaning: (field: SchemaField) => ReactNode;
}) {
  const { fields, rowClass, renderMeaning } = props;
  return (
    <Table caption="Fields of the data">
      <TableHead>
        <Th>Field</Th>
        <Th>Type</Th>
        <Th>Required</Th>
        <Th>Description</Th>
      </TableHead>
      <tbody>
        {fields.map((field) => (
          <tr key={field.path} className={cx("not-last:[&>td]:border-b", rowClass?.(field))}>
            <Td className="mono font-strong">
              <span style={{ paddingLeft: field.depth * INDENT_PX }}>{field.name}</span>
            </Td>
            <Td className="mono text-ink-2">{field.type}</Td>
            <Td className={field.isRequired ? "" : "text-ink-3"}>
              {field.isRequired ? "required" : "optional"}
            </Td>
            {renderMeaning(field)}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
