import { Menu, MenuItem } from "./menu.tsx";
import { MENU_BUTTON, SMALL_MENU_BUTTON } from "./menu-button.ts";

const FORMATS = [
  { format: "csv", label: "CSV", what: "for a spreadsheet" },
  { format: "json", label: "JSON", what: "for a program" },
] as const;

/** A menu that downloads all rows matching a list's filter, as CSV or JSON. */
export function ExportMenu(props: {
  readonly hrefOf: (format: "csv" | "json") => string;
  readonly size?: "sm";
}) {
  const className = props.size === "sm" ? SMALL_MENU_BUTTON : MENU_BUTTON;
  return (
    <Menu button="Export" buttonClassName={className} align="right">
      {FORMATS.map(({ format, label, what }) => (
        <MenuItem key={format} href={props.hrefOf(format)} download>
          {label} <span className="text-ink-3">{what}</span>
        </MenuItem>
      ))}
      <p className="px-[9px] pt-1 pb-1.5 text-11 text-ink-3">
        Exports all matching rows, not only this page.
      </p>
    </Menu>
  );
}
