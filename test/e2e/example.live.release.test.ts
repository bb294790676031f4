/** Runs the first example of docs/node.md as a user would: three processes share a NATS server, and one is killed. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const EXAMPLE = join(root, "examples/one-at-a-time.js");

test("only one process of the example works at a time, and after it is killed another continues with a greater fencing token", async () => {
  const broker = await startBroker();
  const folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  const children = new Map<string, ChildProcess>();
  onTestFinished(async () => {
    for (const child of children.values()) child.kill("SIGKILL");
    await broker.close();
    await rm(folder, { recursive: true, force: true, maxRetries: 10 });
  });
  const works: { readonly id: string; readonly token: number }[] = [];
  let received: () => void = () => undefined;
  for (const id of ["n1", "n2", "n3"]) {
    const env = { ...process.env, NATS_URL: broker.url };
    const child = spawn(process.execPath, [EXAMPLE, id], { cwd: folder, env, stdio: ["ignore", "pipe", "inherit"] });
    children.set(id, child);
    createInterface({ input: child.stdout }).on("line", (line) => {
      const [, who = "", token] = /^(n\d) works, fencing token (\d+)$/.exec(line) ?? [];
      works.push({ id: who, token: Number(token) });
      received();
    });
  }
  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds()) await new Promise<void>((resolve) => (received = resolve));
  };
  await until(() => works.length >= 2);
  const killed = works.at(-1);
  children.get(killed?.id ?? "")?.kill("SIGKILL");
  await until(() => works.at(-1)?.id !== killed?.id);
  expect(works.at(-1)?.token).toBeGreaterThan(killed?.token ?? 0);
  const holders = new Map(works.map(({ id, token }) => [token, id]));
  expect(works.map(({ token }) => holders.get(token))).toEqual(works.map(({ id }) => id));
});

test.each(["docs/node.md", "docs/zh/node.md"])("%s shows the example's current source", async (name) => {
  const [, program = "missing"] = (await readFile(EXAMPLE, "utf8")).split("*/\n");
  expect(await readFile(join(root, name), "utf8")).toContain(program);
});
