import { expect, test } from "vitest";
import { isGraftError } from "../../../src/lib/errors.ts";
import { natsAddress } from "../../../src/lib/nats/options.ts";

const of = (...servers: string[]) => natsAddress({ servers, name: "n" });

test("a server address without a scheme gets nats://, and credentials are removed from the listed addresses", () => {
  expect(of("localhost:4222").servers).toEqual(["nats://localhost:4222"]);
  expect(of("nats://u:p@h:1", "tls://h", "[::1]:4222").servers).toEqual(["nats://h:1", "tls://h", "nats://[::1]:4222"]);
});

test("credentials in a URL are percent-decoded, and a user name without a password is taken as a token", () => {
  expect(of("nats://me:p%40ss:x@h").credentials).toEqual({ user: "me", pass: "p@ss:x" });
  expect(of("nats://h", "nats://s3cret@h2").credentials).toEqual({ token: "s3cret" });
  expect(of("nats://h").credentials).toEqual({});
});

test("credentials in the options take precedence over those in a URL", () => {
  const { credentials } = natsAddress({ servers: ["nats://a:b@h"], name: "n", user: "me", pass: "pw" });
  expect(credentials).toEqual({ user: "me", pass: "pw" });
});

test("the scheme tls:// turns TLS on", () => {
  expect([of("tls://h").tls, of("nats://h").tls]).toEqual([true, false]);
});

test("an invalid address is refused, and the error shows no password", () => {
  for (const bad of [
    "",
    "ws://h",
    "nats://",
    "nats://u:secret@",
    "u:secret@h o",
    "h:99999999",
    "nats://u:secret@h/x/y",
  ]) {
    let error: unknown;
    try {
      of(bad);
    } catch (thrown) {
      error = thrown;
    }
    expect(isGraftError(error) && error.code, bad).toBe("INVALID_OPTION");
    expect(`${String(error)} ${JSON.stringify(isGraftError(error) && error.values)}`).not.toContain("secret");
  }
  expect(() => natsAddress({ servers: [], name: "n" })).toThrow(/none/);
  const unset = JSON.parse('{"servers":[null],"name":"n"}');
  expect(() => natsAddress(unset)).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
});

test("the error for a password with a comma, which splits its URL, shows no part of the password", () => {
  expect(() => natsAddress({ servers: "nats://me:s3c,ret@h:1", name: "" })).toThrow("got nats://h:1,");
});
