const BASE_CLASSES =
  "inline-flex cursor-pointer items-center rounded-2 border border-line-strong bg-surface font-medium shadow-1 hover:bg-surface-2";

/** A menu's button in a page's header, styled like a plain button. */
export const MENU_BUTTON = `${BASE_CLASSES} h-7.5 px-[11px]`;
/** A smaller menu button, for a card's header. */
export const SMALL_MENU_BUTTON = `${BASE_CLASSES} h-6.5 px-[9px] text-12`;
