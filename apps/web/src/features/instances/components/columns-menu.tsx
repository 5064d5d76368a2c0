import { startTransition, useOptimistic } from "react";
import { Menu, MenuCheckItem } from "@/ui/menu.tsx";
import { MENU_BUTTON } from "@/ui/menu-button.ts";
import { COLUMNS, type ColumnId } from "../columns.ts";

export function ColumnsMenu(props: {
  readonly columns: readonly ColumnId[];
  readonly onChange: (columns: readonly ColumnId[]) => void;
}) {
  const { columns, onChange } = props;
  // Columns update through the URL in a transition. Optimistic state checks the box immediately, so two quick clicks
  // both take effect.
  const [shown, show] = useOptimistic(columns);
  const toggle = (id: ColumnId) =>
    startTransition(() => {
      const next = shown.includes(id) ? shown.filter((each) => each !== id) : [...shown, id];
      show(next);
      onChange(next);
    });
  return (
    <Menu button="Columns" buttonClassName={MENU_BUTTON} align="right">
      {COLUMNS.map(({ id, label }) => (
        <MenuCheckItem key={id} checked={shown.includes(id)} onSelect={() => toggle(id)} stays>
          {label}
        </MenuCheckItem>
      ))}
    </Menu>
  );
}
