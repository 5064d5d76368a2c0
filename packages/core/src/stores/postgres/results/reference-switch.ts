/** The first release that reads references. Workers write them once the database refuses all earlier ones. */
const REFERENCES_RELEASE = "0.7.0";
/** The first release that reads them in a finished instance. */
const FINISHED_RELEASE = "0.11.0";

/** The key of a setting with which tests replace {@link LENGTH_MIN}. */
export const REFERENCES_SETTING = "references.lengthMin";

/** A saga with less JSON in its results is stored whole. */
const LENGTH_MIN = 2_048;

const requires = (release: string): string =>
  `string_to_array(release, '.')::int[] >= string_to_array('${release}', '.')::int[]`;

/** A SQL expression for the `lengthMin` of `referToResults`; null while an earlier release may use the database. */
export const REFERENCE_LENGTH_MIN: string = `(
  SELECT coalesce((SELECT value::text::int FROM sagascope.setting WHERE key = '${REFERENCES_SETTING}'), ${LENGTH_MIN})
  FROM sagascope.oldest_release WHERE ${requires(REFERENCES_RELEASE)})`;

/** A SQL expression for whether a finished instance keeps its references. */
export const FINISHED_REFERS: string = `(SELECT ${requires(FINISHED_RELEASE)} FROM sagascope.oldest_release)`;
