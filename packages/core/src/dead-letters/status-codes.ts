import { errorLineOf } from "./error-line.ts";

/**
 * A lookahead for the text that may follow a status code. A lowercase word that is not listed here makes the number a
 * quantity, as in `returned 500 rows`.
 */
const END = String.raw`(?![\w%]|[.,:-]\d| (?!(?:from|for|after|on|in|at|to|when|while|and|with)\b)[a-z])`;

/** Contexts in which a number is a status code. Each pattern captures the code and runs in linear time. */
const STATUS_CODES: readonly RegExp[] = [
  /\b(?:status(?:[ _]?code)?|(?:error|exit|response)[ _]?code|errno|http(?:\/[\d.]{1,3}| ?error)?)\W{1,4}(\d{1,5})(?![\w-]|[.,]\d)/gi,
  new RegExp(
    String.raw`\b(?:[Aa]nswered|[Rr]esponded|[Rr]eturned|[Rr]eplied|[Rr]eceived|[Ff]ailed|[Gg]ot|[Ee]rror|[Cc]ode)(?: with)?(?: an?)?[:=]? ?([345]\d\d)${END}`,
    "g",
  ),
  /\bSQLSTATE\W{1,4}(\d[\dA-Z]{4})\b/g,
  /^([45]\d\d)(?=$|:| [A-Z\d])/g,
  /[([]([45]\d\d)[)\]]/g,
];

/** The HTTP, SMTP, SQL and exit codes in an error message, sorted. Amounts, durations and ids are not codes. */
export function statusCodesOf(message: string): readonly string[] {
  const line = errorLineOf(message);
  const codes = STATUS_CODES.flatMap((pattern) =>
    [...line.matchAll(pattern)].flatMap(([, code]) => code ?? []),
  );
  return [...new Set(codes)].sort();
}
