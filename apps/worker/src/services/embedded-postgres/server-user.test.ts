import { describe, expect, it } from "vitest";
import { EmbeddedPostgresError } from "./errors.ts";
import { chooseServerUser } from "./server-user.ts";

const ROOT = "root:x:0:0:root:/root:/bin/bash\n";
const NOBODY = "nobody:x:65534:65533:nobody:/nonexistent:/usr/sbin/nologin\n";
const POSTGRES = "postgres:x:101:104::/var/lib/postgresql:/bin/bash\n";

describe("chooseServerUser", () => {
  it("does not switch user for a non-root user or on a platform without user ids", () => {
    expect(chooseServerUser(1000, ROOT + NOBODY)).toBeUndefined();
    expect(chooseServerUser(undefined, "")).toBeUndefined();
  });

  it("under root, picks the user 'postgres' and falls back to 'nobody'", () => {
    expect(chooseServerUser(0, ROOT + NOBODY + POSTGRES)).toEqual({ uid: 101, gid: 104 });
    expect(chooseServerUser(0, ROOT + NOBODY)).toEqual({ uid: 65534, gid: 65533 });
  });

  it("throws under root if neither unprivileged user exists", () => {
    expect(() => chooseServerUser(0, ROOT)).toThrow(EmbeddedPostgresError);
  });
});
