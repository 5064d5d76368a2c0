import { fetchWithin } from "@/lib/fetch-within.ts";

/** Fonts larger than this are not embedded; their text is shown in a fallback font. */
const FONT_BYTES_MAX = 400_000;

/**
 * Builds `@font-face` rules with the page's fonts as data URLs, so that an exported file looks the same elsewhere. A
 * font that cannot be loaded is skipped, and its text uses a fallback font.
 *
 * @param families font family names from computed styles
 */
export async function embeddedFonts(families: ReadonlySet<string>): Promise<string> {
  const rules = [...document.styleSheets].flatMap(fontRules);
  const wanted = rules.filter((rule) =>
    families.has(firstFontFamily(rule.style.getPropertyValue("font-family"))),
  );
  const texts = await Promise.all(wanted.map(embedded));
  return texts.filter((text) => text !== undefined).join("\n");
}

/** The first name in a `font-family` list, without quotes. */
export function firstFontFamily(families: string): string {
  return (families.split(",")[0] ?? "").trim().replace(/^["']|["']$/g, "");
}

function fontRules(sheet: CSSStyleSheet): CSSFontFaceRule[] {
  try {
    return [...sheet.cssRules].filter((rule) => rule instanceof CSSFontFaceRule);
  } catch {
    return []; // cross-origin stylesheet
  }
}

async function embedded(rule: CSSFontFaceRule): Promise<string | undefined> {
  const { style, parentStyleSheet } = rule;
  const [, path] = /url\(["']?([^"')]+)["']?\)/.exec(style.getPropertyValue("src")) ?? [];
  if (path === undefined) return undefined;
  try {
    const response = await fetchWithin(new URL(path, parentStyleSheet?.href ?? document.baseURI));
    const font = await response.blob();
    if (!response.ok || font.size > FONT_BYTES_MAX) return undefined;
    const weight = style.getPropertyValue("font-weight") || "normal";
    const family = firstFontFamily(style.getPropertyValue("font-family"));
    return `@font-face{font-family:'${family}';font-weight:${weight};src:url(${await dataUrl(font)})}`;
  } catch {
    return undefined;
  }
}

function dataUrl(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}
