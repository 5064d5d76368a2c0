import type { Company } from "./company.ts";
import type { Ids } from "./ids.ts";
import type { Providers } from "./providers.ts";
import type { Variant } from "./styles.ts";

/** One company in one variant. */
export interface Run {
  readonly company: Company;
  readonly variant: Variant;
  readonly ids: Ids;
  readonly providers: Providers;
}
