import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { chmod, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findNatsServer, startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { isGraftError } from "../../../src/lib/errors.ts";
import { CONNECT, RawClient } from "../../conformance/raw-client.ts";
import { natsServerMissing, skipNote } from "../../conformance/servers.ts";

const temporaryFolders = async (): Promise<string[]> =>
  (await readdir(tmpdir())).filter((name) => name.startsWith("graft-nats-")).sort();

const isRunning = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

/** Returns whether the process has ended. A zombie, which has exited but has not been reaped, counts as ended. */
function hasEnded(pid: number): boolean {
  try {
    return / Z /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  } catch {
    return true;
  }
}

const codeOf = (error: unknown) => (isGraftError(error) ? error.code : error);

describe("finding nats-server", () => {
  let folder = "";
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "graft-path-"));
  });
  afterAll(() => rm(folder, { recursive: true }));

  test("searches the folders of PATH for an executable file", async () => {
    const file = join(folder, "nats-server");
    expect(await findNatsServer(`/nowhere::${folder}`)).toBeNull();
    await writeFile(file, "#!/bin/sh\necho 'no such flag' >&2\nexit 1\n", { mode: 0o600 });
    expect(await findNatsServer(folder)).toBeNull();
    await chmod(file, 0o700);
    expect(await findNatsServer(`/nowhere::${folder}`)).toBe(file);
  });

  test("an executable that fails to start gives BROKER_FAILED with the end of its log", async () => {
    const executable = join(folder, "nats-server");
    await writeFile(executable, "#!/bin/sh\necho 'no such flag' >&2\nexit 1\n", { mode: 0o700 });
    const error: unknown = await startNatsServer({ executable }).catch((refusal: unknown) => refusal);
    expect(codeOf(error)).toBe("BROKER_FAILED");
    expect(String(error)).toContain("no such flag");
  });

  test("a missing executable gives NATS_SERVER_NOT_FOUND", async () => {
    const executable = join(folder, "nothing");
    const error: unknown = await startNatsServer({ executable }).catch((refusal: unknown) => refusal);
    expect(codeOf(error)).toBe("NATS_SERVER_NOT_FOUND");
  });

  test("an executable that prints nothing gives BROKER_FAILED after the start timeout", async () => {
    const executable = join(folder, "silent");
    await writeFile(executable, "#!/bin/sh\nexec sleep 60\n", { mode: 0o700 });
    const error: unknown = await startNatsServer({ executable, startTimeoutMs: 50 }).catch(
      (refusal: unknown) => refusal,
    );
    expect(codeOf(error)).toBe("BROKER_FAILED");
  });
});

describe.skipIf(natsServerMissing)(`a nats-server that the lab starts${skipNote}`, () => {
  test("accepts clients, and its process ends on close", async () => {
    const before = await temporaryFolders();
    const server = await startNatsServer();
    expect(server.version).toMatch(/^\d+\.\d+/);
    expect(await temporaryFolders()).not.toEqual(before);
    const client = await RawClient.connect(server.port);
    expect(await client.exchange(CONNECT)).toBe("");
    await Promise.all([server.close(), server.close(), client.untilClosed()]);
    expect(isRunning(server.pid)).toBe(false);
  });

  test("runs in its own process group, so Ctrl-C in the terminal does not reach it", async () => {
    const server = await startNatsServer();
    expect(isRunning(-server.pid)).toBe(true);
    await server.close();
  });

  test.each([
    ["exits without a word", "process.exit(0)"],
    ["is killed outright", 'process.kill(process.pid, "SIGKILL")'],
  ])("leaves no process and no folder behind when its parent process %s", async (_, end) => {
    const folder = await mkdtemp(join(tmpdir(), "graft-owner-"));
    const outfile = join(folder, "owner.mjs");
    const contents = `import { startNatsServer } from "./nats-server.ts";
      const { pid } = await startNatsServer();
      process.stdout.write(String(pid), () => ${end});`;
    const resolveDir = join(import.meta.dirname, "../../../src/lab/broker");
    await build({ stdin: { contents, resolveDir }, bundle: true, platform: "node", format: "esm", outfile });
    const own = { ...process.env, TMPDIR: folder };
    const stdout = await new Promise<string>((resolve) => {
      execFile(process.execPath, [outfile], { env: own }, (_error, text) => resolve(text));
    });
    expect(Number(stdout)).toBeGreaterThan(0);
    await expect.poll(() => hasEnded(Number(stdout))).toBe(true);
    await expect.poll(() => readdir(folder)).toEqual(["owner.mjs"]);
    await rm(folder, { recursive: true });
  });

  test("closes its connections and ends when it is killed", async () => {
    const server = await startNatsServer();
    const client = await RawClient.connect(server.port);
    server.kill();
    await client.untilClosed();
    await server.close();
    expect(isRunning(server.pid)).toBe(false);
  });

  test("listens on the port that it is given", async () => {
    const first = await startNatsServer();
    await first.close();
    const second = await startNatsServer({ port: first.port });
    expect(second.port).toBe(first.port);
    const socket = connect(second.port, "127.0.0.1");
    await once(socket, "data");
    socket.destroy();
    await second.close();
  });
});
