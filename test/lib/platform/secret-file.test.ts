import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve, win32 } from "node:path";
import { inspect } from "node:util";
import { describe, expect, test } from "vitest";
import { connectNats } from "../../../src/lib/nats/connection.ts";
import { noLog } from "../../../src/lib/nats/log.ts";
import { openClusterKeys } from "../../../src/lib/node/transport/cluster-keys.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { readSecretFile } from "../../../src/lib/platform/secret-file.ts";
import { testFolder } from "../../support/live-cluster.ts";

const connectWith = (options: object) => connectNats({ servers: "127.0.0.1:1", name: "", ...options });

/** Each secret below contains this text. */
const MARK = "5EC2E7";
const HEX = `${MARK}${"5e".repeat(29)}`;

describe.each<[string, (value: string) => unknown]>([
  ["nkeyFile", (nkeyFile) => connectWith({ nkeyFile })],
  ["credsFile", (credsFile) => connectWith({ credsFile })],
  ["tls.keyFile", (keyFile) => connectWith({ tls: { certFile: import.meta.filename, keyFile } })],
  ["tls.keyFile without a certificate", (keyFile) => connectWith({ tls: { keyFile } })],
  ["clusterKeyFile", (file) => openClusterKeys(file, realClock, noLog)],
])("when a secret is given in place of the file name in %s", (_, use) => {
  test.each([
    ["a seed", `SUA${MARK}${"A".repeat(49)}`],
    ["a seed that is cut short", `SUA${MARK}${"A".repeat(30)}`],
    ["a PEM block", `-----BEGIN PRIVATE KEY-----\n${MARK}\n-----END PRIVATE KEY-----`],
    ["a key in hex", HEX],
    ["keys under a comment", `# keys\n${HEX}`],
    ["a key in base64", `abc/${MARK}defghij/klmnopqrstu+vwxyz0123/4567=`],
    ["a text too long for a path", MARK.repeat(2000)],
  ])("%s is refused, and the error does not reveal the secret", async (_, secret) => {
    for (const value of [secret, resolve(secret), win32.normalize(secret)]) {
      const error = await (async () => use(value))().catch((thrown: unknown) => thrown);
      expect(error).toMatchObject({ code: "INVALID_OPTION" });
      expect(inspect(error, { depth: null })).not.toContain(MARK);
    }
  });
});

test("readSecretFile reads an existing file and names a missing one in its error, even if the path looks like a secret key", async () => {
  const folder = join(await testFolder(), HEX);
  mkdirSync(folder);
  writeFileSync(join(folder, HEX), "content");
  expect(readSecretFile("credsFile", join(folder, HEX))).toBe("content");
  for (const file of [join(folder, "user.creds"), "/run/secrets/Production2/billing-service/nats/user.creds"])
    expect(() => readSecretFile("credsFile", file)).toThrow(`${file} (ENOENT)`);
});
