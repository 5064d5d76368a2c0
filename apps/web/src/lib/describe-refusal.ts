interface Issue {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

/** Make a server error readable. tRPC reports invalid input as zod's issues in JSON, which become `field: problem`. */
export function describeRefusal(message: string): string {
  try {
    const issues: readonly Issue[] = JSON.parse(message);
    const lines = issues.map(({ path, message: problem }) =>
      path.length === 0 ? problem : `${path.join(".")}: ${problem}`,
    );
    return lines.join("; ") || message;
  } catch {
    return message;
  }
}
