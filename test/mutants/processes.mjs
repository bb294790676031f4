// Runs the child processes of the mutant runner, and ends them together with everything that they have started.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { ROOT } from "../../scripts/project.mjs";

const HAS_PROCESS_GROUPS = process.platform !== "win32";

const running = new Set();

function kill(child) {
  try {
    process.kill(HAS_PROCESS_GROUPS ? -child.pid : child.pid, "SIGKILL");
  } catch {
    // The process group has already ended.
  }
}

export function killChildren() {
  for (const child of running) kill(child);
}

/** Runs Node with `args`. `timeoutMs` null means no limit. `status` is null if the process was killed. */
export async function runNode(args, { timeoutMs, env = {} }) {
  const options = { cwd: ROOT, env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "pipe"] };
  const child = spawn(process.execPath, args, { ...options, detached: HAS_PROCESS_GROUPS });
  const result = { status: null, stdout: "", stderr: "", timedOut: false };
  for (const stream of ["stdout", "stderr"])
    child[stream].setEncoding("utf8").on("data", (text) => {
      result[stream] += text;
    });
  const onTimeout = () => {
    result.timedOut = true;
    kill(child);
  };
  const timer = timeoutMs === null ? undefined : setTimeout(onTimeout, timeoutMs);
  running.add(child);
  // A mutant can leave a server behind, which would keep the pipes open.
  child.once("exit", () => kill(child));
  [result.status] = await once(child, "close");
  clearTimeout(timer);
  running.delete(child);
  return result;
}

/** Returns the object on the last line of the output of a process. */
export function lastJsonLine({ status, stdout, stderr }) {
  const line = stdout.trimEnd().split("\n").at(-1);
  if (!line.startsWith("{")) throw new Error(`The process gave no result (exit code ${status}): ${line}${stderr}`);
  return JSON.parse(line);
}

/** Maps `items` through the asynchronous function `work`, with at most `limit` calls at a time. */
export async function mapConcurrently(items, limit, work) {
  const results = [];
  const entries = items.entries();
  const drain = async () => {
    for (const [index, item] of entries) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: limit }, drain));
  return results;
}
