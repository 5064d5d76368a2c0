// biome-ignore lint/style/noRestrictedImports: this is the wrapper that the rule points to
import NextLink from "next/link";
import type { ComponentProps, ReactElement } from "react";

/**
 * A link inside the console. It does not prefetch: every page is dynamic, so a prefetch would cost two requests per
 * visible link and the navigation would still wait for the server.
 */
export function Link(props: Omit<ComponentProps<typeof NextLink>, "prefetch">): ReactElement {
  return <NextLink {...props} prefetch={false} />;
}
