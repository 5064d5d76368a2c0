/** Trusted HTML. Any other value is escaped when it is interpolated into a page. */
export interface Html {
  readonly html: string;
}

const ESCAPES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

type Part = Html | string | number | undefined | false | readonly (Html | string)[];

/** A template tag that escapes every value that is not {@link Html}, so that a document cannot inject a script. */
export function html(texts: TemplateStringsArray, ...parts: readonly Part[]): Html {
  const last = texts.length - 1;
  return {
    html: texts.map((text, at) => (at === last ? text : `${text}${partHtml(parts[at])}`)).join(""),
  };
}

function partHtml(part: Part): string {
  if (part === undefined || part === false) return "";
  if (typeof part === "object") {
    return "html" in part ? part.html : part.map((each) => partHtml(each)).join("");
  }
  return String(part).replace(/[&<>"']/g, (character) => ESCAPES[character] ?? "");
}
