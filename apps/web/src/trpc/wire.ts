import { ODD_KEYS_NAME, oddKeys } from "@sagascope/core/internal/odd-keys";
import superjson from "superjson";

superjson.registerCustom(oddKeys, ODD_KEYS_NAME);

/** How values travel between server and browser. */
export const wire = superjson;
