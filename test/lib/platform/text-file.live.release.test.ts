/** Every text file that the program reads gives the same result, however it was saved, or is refused with the cause. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { credsAuthenticator } from "nats";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { connectNats } from "../../../src/lib/nats/connection.ts";
import { readSecrets } from "../../../src/lib/nats/credentials.ts";
import { openClusterKeys } from "../../../src/lib/node/transport/cluster-keys.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { readTextFile, TEXT_FILE_BYTES_MAX } from "../../../src/lib/platform/text-file.ts";
import { newNkeyUser } from "../../conformance/accounts.ts";
import { Authority, opensslMissing } from "../../conformance/certificates.ts";

const folder = mkdtempSync(join(tmpdir(), "graft-text-"));
afterAll(() => rmSync(folder, { recursive: true }));

let count = 0;
function saved(content: string | Buffer): string {
  const file = join(folder, `file-${count++}`);
  writeFileSync(file, content);
  return file;
}

const crlf = (text: string): string => text.replaceAll("\n", "\r\n");
const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");
const asWindowsSaves = (text: string): Buffer => utf16(`\uFEFF${crlf(text)}`);

const FORMS: readonly (readonly [string, (text: string) => string | Buffer])[] = [
  ["CRLF", crlf],
  ["CR", (text) => text.replaceAll("\n", "\r")],
  ["a UTF-8 byte order mark", (text) => `\uFEFF${text}`],
  ["UTF-16LE, a mark and CRLF", asWindowsSaves],
  ["UTF-16BE and a mark", (text) => utf16(`\uFEFF${text}`).swap16()],
];

const { seed } = newNkeyUser();
const CREDS = `-----BEGIN NATS USER JWT-----\na.b.c\n------END NATS USER JWT------\n\n-----BEGIN USER NKEY SEED-----\n${seed}\n------END USER NKEY SEED------\n`;

const jwtSentFor = (credsFile: string): unknown =>
  credsAuthenticator(readSecrets({ credsFile }, () => true).creds ?? new Uint8Array())("nonce");

describe.each(FORMS)("a text file that is saved with %s", (_, form) => {
  test("is read as the same text as a plain UTF-8 file", () => {
    const text = "# 一个\u3000集群 🙂\ncluster of 3\n\nwait leader\n";
    expect(readTextFile("file", saved(form(text)))).toBe(text);
  });

  test("works as a creds file, an nkey seed file and a cluster key file", () => {
    expect(jwtSentFor(saved(form(CREDS)))).toMatchObject({ jwt: "a.b.c" });
    const { nkeySeed } = readSecrets({ nkeyFile: saved(form(`${seed}\n`)) }, () => true);
    expect(Buffer.from(nkeySeed?.() ?? []).toString()).toBe(seed);
    const keys = ["ab", "cd"].map((byte) => byte.repeat(32));
    const read = openClusterKeys(saved(form(`# keys\n${keys.join("\n")}\n`)), realClock, () => undefined);
    expect(read().map((key) => Buffer.from(key).toString("hex"))).toEqual(keys);
  });
});

test("creds may be indented and have trailing spaces", () =>
  expect(jwtSentFor(saved(CREDS.replaceAll("\n", " \n  ")))).toMatchObject({ jwt: "a.b.c" }));

test("a cluster key file may be joined from files that each have a byte order mark", () => {
  const keys = ["ab", "cd"].map((byte) => byte.repeat(32));
  const file = saved(keys.map((key) => `\uFEFF# a key\n\uFEFF${key}\n`).join(""));
  const read = openClusterKeys(file, realClock, () => undefined);
  expect(read().map((key) => Buffer.from(key).toString("hex"))).toEqual(keys);
});

/** The comment "# 中" in GBK. */
const GBK_COMMENT = Buffer.from("2320d6d00a", "hex");

test.each([
  ["GBK", Buffer.concat([Buffer.from("a\r\nb\r\n"), GBK_COMMENT]), 3],
  ["UTF-16LE without a mark", utf16("a\n"), 1],
  ["UTF-16BE without a mark", utf16("a\n").swap16(), 1],
  ["UTF-32", Buffer.from("fffe000061000000", "hex"), 1],
  ["UTF-16 that ends within a character", asWindowsSaves("a\nb").subarray(0, -1), 2],
])("a text file in %s is refused with the line and the encodings that are allowed", (_, bytes, line) =>
  expect(() => readTextFile("file", saved(bytes))).toThrow(
    `(line ${line} is garbled), expected text in UTF-8, or in UTF-16 with a byte order mark`,
  ),
);

test("a creds file may have a comment in a legacy encoding", () =>
  expect(jwtSentFor(saved(Buffer.concat([GBK_COMMENT, Buffer.from(CREDS)])))).toMatchObject({ jwt: "a.b.c" }));

test.each([
  ["is missing", () => join(folder, "missing"), "ENOENT"],
  ["is a folder", () => folder, "EISDIR"],
  ["is too large", () => saved(Buffer.alloc(TEXT_FILE_BYTES_MAX + 1, "a")), "at most 16 MiB"],
  ["is in UTF-16 without a mark", () => saved(utf16(CREDS)), "byte order mark"],
])("a creds file that %s is refused with an error that names the file", (_, make, detail) => {
  const credsFile = make();
  const read = () => readSecrets({ credsFile }, () => true);
  expect(read).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
  for (const part of ["credsFile", credsFile, detail]) expect(read).toThrow(part);
});

test("a damaged CA file is refused with an error that names the file", () => {
  const caFile = saved("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
  expect(() => readSecrets({ tls: { caFile } }, () => true)).toThrow(caFile);
});

describe("the simulator", () => {
  const program = fileURLToPath(new URL("../../../dist/simulate.js", import.meta.url));
  const play = (content: string | Buffer, ...flags: string[]) =>
    promisify(execFile)(process.execPath, [program, `--scenario＝${saved(content)}`, ...flags]);

  test.each([
    ["is saved in UTF-16", asWindowsSaves("cluster of 1\nwait leader\n")],
    ["is joined from files with byte order marks", "\uFEFFcluster of 1\n\uFEFFwait leader\n\uFEFFput a 1\n"],
    ["has a comment in GBK", Buffer.concat([GBK_COMMENT, Buffer.from("cluster of 1\nwait leader\n")])],
  ])("runs a scenario file that %s", (_, content) => expect(play(content)).resolves.toMatchObject({ stderr: "" }));

  test("refuses a scenario file in GBK, and names the line in the user's language", () =>
    expect(
      play(Buffer.concat([Buffer.from("cluster of 1\nput a "), GBK_COMMENT.subarray(2)]), "--lang", "zh"),
    ).rejects.toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/第 2 行.*另存为 UTF-8/),
    }));
});

describe.skipIf(opensslMissing)(`TLS files${opensslMissing ? " (skipped: no openssl on PATH)" : ""}`, () => {
  test("that are saved in UTF-16 work for a TLS connection", async () => {
    const authority = new Authority(folder, "ca");
    const own = authority.sign("node", "IP:127.0.0.1");
    const pem = { ca: readFileSync(authority.cert), cert: readFileSync(own.cert), key: readFileSync(own.key) };
    const server = createServer({ ...pem, requestCert: true }, (socket) => {
      socket.on("error", () => undefined);
      socket.on("data", (data) => data.includes("PING") && socket.write("PONG\r\n"));
      socket.write('INFO {"server_id":"s","version":"2.10.0","proto":1,"max_payload":1048576,"tls_required":true}\r\n');
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const { port } = server.address() as { port: number };
    const resaved = (text: Buffer): string => saved(asWindowsSaves(text.toString()));
    const tls = {
      caFile: resaved(pem.ca),
      certFile: resaved(pem.cert),
      keyFile: resaved(pem.key),
      handshakeFirst: true,
    };
    const link = await connectNats({ servers: `tls://127.0.0.1:${port}`, name: "test", tls, timeoutMs: 20_000 });
    onTestFinished(() => link.close());
    expect(link.isUp).toBe(true);
  });

  test("are read again for each connection attempt, and a new certificate is used only once its key file is replaced too", () => {
    const authority = new Authority(folder, "rotating");
    const old = authority.sign("old", "DNS:a");
    const next = authority.sign("next", "DNS:a");
    const { tlsPem } = readSecrets({ tls: { certFile: old.cert, keyFile: old.key } }, () => true);
    const before = tlsPem();
    writeFileSync(old.cert, readFileSync(next.cert));
    expect(tlsPem()).toEqual(before);
    writeFileSync(old.key, readFileSync(next.key));
    expect(tlsPem()).toEqual({ cert: readFileSync(next.cert), key: readFileSync(next.key) });
  });
});
