import { z } from "zod";

/** One end of a time filter: an ISO 8601 instant with its offset, as a URL carries it. */
export const instantSchema = z.iso.datetime({ offset: true }).refine((text) => {
  const year = new Date(text).getUTCFullYear();
  return year >= 1 && year <= 9999;
}, "the year must be between 1 and 9999");
