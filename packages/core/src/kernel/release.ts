/** This release of Sagascope: the `version` of its packages. A database may refuse a release that is too old. */
export const RELEASE = "0.7.0";
