/** A benchmark's folders and processes are removed however the benchmark ends. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { describe, expect, test } from "vitest";
import { cpuUsOfOther, findProgram, freePorts, Scratch, ServerProcess } from "../../../bench/clusters/scratch.ts";

const SLEEP = "process.stdout.write('there\\n'); setInterval(() => {}, 1000);";

/**
 * A program that acts like a benchmark: it makes a folder, starts a process, prints the path and the pid, and waits for
 * a signal.
 */
const OWNER = `
import { Scratch, ServerProcess } from "./scratch.ts";
const scratch = new Scratch();
const server = new ServerProcess(process.execPath, ["-e", ${JSON.stringify(SLEEP)}], () => {
  process.stdout.write(scratch.path + "\\n" + server.pid + "\\n");
});
process.on("SIGTERM", () => process.exit(1));
`;

function bundled(contents: string, folder: string): string {
  const outfile = join(folder, "owner.mjs");
  const resolveDir = join(import.meta.dirname, "../../../bench/clusters");
  buildSync({ stdin: { contents, resolveDir }, bundle: true, platform: "node", format: "esm", outfile });
  return outfile;
}

/** A zombie, which has exited but has not been reaped, does not count as alive. */
function isAlive(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  } catch {
    return false;
  }
}

describe("a benchmark's temporary resources", () => {
  test("removing a scratch folder also removes its contents", () => {
    const scratch = new Scratch();
    writeFileSync(join(scratch.path, "data"), "x");
    scratch.remove();
    expect(existsSync(scratch.path)).toBe(false);
  });

  test("the scratch folder and the child process are removed when the program that created them exits", async () => {
    const place = new Scratch();
    const program = bundled(OWNER, place.path);
    const output: string[] = [];
    const owner = new ServerProcess(process.execPath, [program], (line) => output.push(line));
    await expect.poll(() => output.length).toBe(2);
    const [folder = "", pid = ""] = output;
    expect(existsSync(folder)).toBe(true);
    expect(isAlive(Number(pid))).toBe(true);
    await owner.close(); // This sends a signal, which makes the program exit.
    expect(existsSync(folder)).toBe(false);
    await expect.poll(() => isAlive(Number(pid))).toBe(false);
    place.remove();
  });

  test("a child process reports its output lines, and has ended after close", async () => {
    const lines: string[] = [];
    const server = new ServerProcess(process.execPath, ["-e", SLEEP], (line) => lines.push(line));
    await expect.poll(() => lines).toEqual(["there"]);
    expect(server.alive).toBe(true);
    await server.close();
    expect(server.alive).toBe(false);
  });

  test("a process that could not be started counts as ended", async () => {
    const server = new ServerProcess("/no/such/program", []);
    await server.close();
    expect(server.alive).toBe(false);
  });

  test("freePorts returns distinct ports", async () => {
    const ports = await freePorts(20);
    expect(new Set(ports).size).toBe(20);
    expect(Math.min(...ports)).toBeGreaterThan(0);
  });

  test("findProgram returns the path of an installed program, and null for a missing one", () => {
    expect(findProgram("sh")).toMatch(/\/sh$/);
    expect(findProgram("no-such-program")).toBeNull();
  });

  test("the CPU time of a process grows while it runs, and is 0 after it is killed", async () => {
    const busy = new ServerProcess(process.execPath, ["-e", "for (;;);"]);
    await expect.poll(() => cpuUsOfOther(busy.pid)).toBeGreaterThan(50_000);
    await busy.kill();
    expect(cpuUsOfOther(busy.pid)).toBe(0);
  });
});
