"use client";

import { useTheme } from "../../lib/use-theme.ts";
import { IconButton } from "../../ui/button.tsx";
import { Segmented } from "../../ui/segmented.tsx";

const OPTIONS = [
  { value: "light", label: "Light", glyph: "sun", iconOnly: true },
  { value: "dark", label: "Dark", glyph: "moon", iconOnly: true },
  { value: "system", label: "System", glyph: "screen", iconOnly: true },
] as const;

const GLYPHS = { light: "sun", dark: "moon", system: "screen" } as const;

/** Selects the light, dark or system theme. In the collapsed sidebar, one button cycles through them. */
export function ThemeSwitch() {
  const { choice, setTheme, nextTheme } = useTheme();
  return (
    <>
      <Segmented
        label="Theme"
        value={choice ?? ""}
        options={OPTIONS}
        onChange={(value) => value !== "" && setTheme(value)}
        fill
        className="narrow:max-wide:hidden"
      />
      <IconButton
        className="max-narrow:hidden wide:hidden"
        label={`Theme: ${choice ?? "system"}`}
        glyph={GLYPHS[choice ?? "system"]}
        size="md"
        onClick={nextTheme}
      />
    </>
  );
}
