// A short tour of the installed package, which uses every dependency. It needs no shell and no signal
// handler, so it also runs on Windows. It leaves out the lock of a data folder, because Wine lets two
// processes listen on one named pipe.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { connect } from "graft-ts";

const GRAFT = "node_modules/graft-ts/dist/graft.js";
const README = readFileSync("node_modules/graft-ts/README.md", "utf8");
const STEP_MS_MAX = 90_000;

const folder = mkdtempSync("smoke-");
const running = new Set();

class NodeProcess {
  output = "";
  #child;
  #closed;

  constructor(...args) {
    this.#child = spawn(process.execPath, args, { env: { ...process.env, LC_ALL: "C" } });
    this.#closed = once(this.#child, "close").finally(() => running.delete(this));
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream.setEncoding("utf8").on("data", (chunk) => (this.output += chunk));
    running.add(this);
  }

  /** Waits until the output has `pattern`, and returns the matching text. */
  async prints(pattern) {
    while (!pattern.test(this.output)) {
      assert(running.has(this), `The process has ended without printing ${pattern}:\n${this.output}`);
      await Promise.race([once(this.#child.stdout, "data"), this.#closed]);
    }
    return pattern.exec(this.output)[0];
  }

  async succeeds() {
    const [code] = await this.#closed;
    assert.equal(code, 0, this.output);
  }

  kill() {
    this.#child.kill("SIGKILL");
    return this.#closed;
  }
}

// Child processes are still running at exit only after a failure. Print their output, which may explain it.
process.on("exit", () => {
  for (const child of running) {
    process.stderr.write(child.output);
    child.kill();
  }
});
process.on("SIGTERM", () => process.exit(1));

async function step(title, work) {
  process.stdout.write(`${process.platform} ${process.version}: ${title}\n`);
  const timer = setTimeout(() => assert.fail(`This step has not ended: ${title}`), STEP_MS_MAX);
  await work();
  clearTimeout(timer);
}

const graft = (...args) => new NodeProcess(GRAFT, ...args);

/** Starts a cluster on the same folders each time, calls `work` with its URL and a client, and kills the cluster. */
async function withCluster(work) {
  const cluster = graft("cluster", "--size", "3", "--data", join(folder, "data"), "--json");
  await cluster.prints(/"type":"leaderChange"/);
  const url = await cluster.prints(/nats:\/\/[\d.:]+/);
  const client = await connect({ cluster: "graft", servers: url });
  await work(url, client);
  await client.close();
  await cluster.kill();
}

/** Saves the program of the README whose first line has `name`, and returns its path. */
function saveProgram(name, edit = (code) => code) {
  const code = README.split(/^```\w*\n/m).find((block) => block.startsWith(`// ${name}\n`));
  assert(code, `The README has no ${name}.`);
  writeFileSync(join(folder, name), edit(code));
  return join(folder, name);
}

await step("a cluster starts and stops", () => graft("cluster", "--duration", "1s").succeeds());

await step("the README's test", () => new NodeProcess("--test", saveProgram("partition.test.mjs")).succeeds());

await step("the README's job", () =>
  withCluster(async (url, client) => {
    const job = new NodeProcess(saveProgram("job.mjs", (code) => code.replace(/nats:\/\/[\d.:]+/, url)));
    await job.prints(/fencing token \d+/);
    await job.kill();
    await client.kv.put("greeting", "hello");
  }),
);

await step("a restart on the same folders, a backup, and a node with metrics", () =>
  withCluster(async (url, client) => {
    assert.equal((await client.kv.get("greeting"))?.string(), "hello");
    const backup = join(folder, "graft.backup");
    await graft("backup", backup, "--nats", url).succeeds();
    await graft("verify", backup).succeeds();

    const alone = ["--name", "alone", "--size", "1", "--data", join(folder, "alone")];
    const node = graft("node", ...alone, "--nats", url, "--listen", "127.0.0.1:0");
    const address = await node.prints(/http:\/\/[\d.:]+/);
    await (await connect({ cluster: "alone", servers: url })).close();
    // This uses `http.get`, because `fetch` cannot connect under Wine.
    const [response] = await once(get(`${address}/metrics`, { agent: false }), "response");
    assert.match(await text(response), /^# TYPE graft_/m);
    await node.kill();
  }),
);

await step("CommonJS and a typed state machine", () => new NodeProcess("require.cjs").succeeds());

await step("the simulator's threads", () =>
  graft("simulate", "--seeds", "2", "--seed", "1", "--threads", "2", "--faults", "crashes", "--nodes", "3").succeeds(),
);
