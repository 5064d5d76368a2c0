/**
 * A database password, or a function that returns one, such as a short-lived IAM token. The function is called for each
 * new connection to a server that asks for a password, and its result replaces a password in the URL.
 */
export type DatabasePassword =
  | string
  | ((login: {
      readonly host: string;
      readonly port: number;
      readonly user: string;
    }) => string | Promise<string>);
