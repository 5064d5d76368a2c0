import { ODD_KEYS_NAME, oddKeys } from "@sagascope/core/internal/odd-keys";
import superjson from "superjson";

superjson.registerCustom(oddKeys, ODD_KEYS_NAME);

/** The tRPC transformer, shared by server and browser. */
export const wire = superjson;
