import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readSecrets, securityFor } from "../../../src/lib/nats/credentials.ts";

const [FIRST, SECOND, MISTYPED] = ["A", "B", "C"].map((letter) => `SU${letter.repeat(56)}`) as [string, string, string];
const isSeed = (seed: string): boolean => seed !== MISTYPED;

test.each([
  ["nkeyFile", "nkeySeed", (seed: string) => `# a comment\n${seed}\n`],
  [
    "credsFile",
    "creds",
    (seed: string) =>
      `-----BEGIN NATS USER JWT-----\nxyz\n------END NATS USER JWT------\n\n-----BEGIN USER NKEY SEED-----\n${seed}\n------END USER NKEY SEED------\n`,
  ],
] as const)(
  "when a %s is replaced while a node runs, the new content is used at once, unless it is invalid",
  (option, secret, text) => {
    const folder = mkdtempSync(join(tmpdir(), "graft-secrets-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, "secret");
    const write = (seed: string): void => writeFileSync(file, text(seed));
    write(FIRST);
    const read = readSecrets({ [option]: file }, isSeed)[secret];
    const now = (): string => Buffer.from(read?.() ?? []).toString();
    expect(now()).toContain(FIRST);
    write(SECOND);
    expect(now()).toContain(SECOND);
    write(MISTYPED);
    expect(now()).toContain(SECOND);
    expect(() => readSecrets({ [option]: file }, isSeed)).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
  },
);

test("securityFor replaces the placeholder {node} with the node's id in string options, and leaves other options unchanged", () => {
  const tls = { certFile: "{node}.pem", keyFile: "{node}/key.pem", handshakeFirst: true };
  expect(securityFor("n1", { user: "u-{node}", tls })).toEqual({
    user: "u-n1",
    tls: { certFile: "n1.pem", keyFile: "n1/key.pem", handshakeFirst: true },
  });
});
