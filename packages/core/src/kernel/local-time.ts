/** ISO 8601 with the zone's offset, so that its date is the local one: `2027-01-01T00:00:00+01:00`. */
export function localTime(atMs: number, timeZone: string): string {
  const format = new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" });
  const [offset = "Z", sign, hours = 0, minutes = 0] =
    /([+-])(\d\d):(\d\d)/.exec(format.format(atMs)) ?? [];
  const offsetMs = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  return new Date(atMs + offsetMs).toISOString().slice(0, 19) + (offsetMs === 0 ? "Z" : offset);
}
