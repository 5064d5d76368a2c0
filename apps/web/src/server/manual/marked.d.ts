/** The part of `marked` 4 that is used. The package has no types of its own. */
declare module "marked" {
  export class Renderer {
    html(html: string): string;
    link(href: string, title: string | null, text: string): string;
    image(href: string, title: string | null, text: string): string;
  }
  export function marked(
    markdown: string,
    options: { readonly renderer: Renderer; readonly mangle: boolean },
  ): string;
}
