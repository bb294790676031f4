// Measures what an open dashboard costs a cluster of five nodes under chaos. It needs Chromium and an idle machine.
//   node bench/throughput/dashboard.mjs [SECONDS]
// First the page stays open for SECONDS (default 120), and its memory and the server's are sampled. Then short windows
// with and without the page alternate for as long again, so that both see the same mix of faults.
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "../../dist/index.js";
import { launchChromium } from "../../scripts/chromium.mjs";
import { startDashboardCluster } from "../../scripts/dashboard-cluster.mjs";
import { clearClusterVariables } from "./processes.mjs";

clearClusterVariables();

const PHASE_MS = 1000 * Number(process.argv[2] ?? 120);
const MEMORY_SAMPLES = 6;
const SLICE_MS = 250;
const SLICES_PER_WINDOW = 8;
/** The page loads or closes within this time, which is not measured. */
const SETTLE_MS = 1000;

const print = (text) => process.stdout.write(`${text}\n`);
const megabytes = (bytes) => `${(bytes / 1e6).toFixed(1)} MB`;

/** Returns the size of what a new page receives at once, which is everything that the server keeps for pages. */
async function keptByServer(url) {
  const [base, secret] = url.split("#");
  const { body } = await fetch(`${base}stream?trace`, { headers: { authorization: `Bearer ${secret}` } });
  let text = "";
  for await (const chunk of body.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    if (text.includes('{"type":"about"')) break;
  }
  return text.length;
}

/** This module makes the cluster's main thread, which serves the page, report its heap on SIGUSR2. */
const HEAP_REPORTER = `
  import { isMainThread } from "node:worker_threads";
  import { setFlagsFromString } from "node:v8";
  import { runInNewContext } from "node:vm";
  if (isMainThread) process.on("SIGUSR2", () => {
    setFlagsFromString("--expose-gc");
    runInNewContext("gc")();
    process.stdout.write(JSON.stringify({ type: "heap", bytes: process.memoryUsage().heapUsed }) + "\\n");
  });`;

async function serverHeap({ pid, events }) {
  const from = events.length;
  const report = () => events.slice(from).find(({ type }) => type === "heap");
  process.kill(pid, "SIGUSR2");
  for (let tries = 0; report() === undefined && tries < 100; tries += 1) await sleep(20);
  return report()?.bytes ?? Number.NaN;
}

async function measureMemory(browser, page, cluster) {
  const session = await page.context().newCDPSession(page);
  const system = await browser.newBrowserCDPSession();
  const cpuSeconds = async () =>
    (await system.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  const periodMs = PHASE_MS / MEMORY_SAMPLES;
  for (let sample = 1; sample <= MEMORY_SAMPLES; sample += 1) {
    const before = await cpuSeconds();
    await sleep(periodMs);
    const cpuShare = ((await cpuSeconds()) - before) / (periodMs / 1000);
    await session.send("HeapProfiler.collectGarbage");
    const { usedSize } = await session.send("Runtime.getHeapUsage");
    const { nodes } = await session.send("Memory.getDOMCounters");
    print(
      `${Math.round((sample * periodMs) / 1000)} s: page heap ${megabytes(usedSize)}, ${nodes} DOM nodes, ` +
        `browser ${Math.round(100 * cpuShare)}% of a core; server keeps ${megabytes(await keptByServer(cluster.url))}, ` +
        `server heap ${megabytes(await serverHeap(cluster))}`,
    );
  }
}

/** The revision of a write is its index in the log, so two writes count all commits between them. */
async function measureRates(page, cluster, graft) {
  const mark = async () => ({ index: await graft.kv.put("mark", "").catch(() => null), atMs: performance.now() });
  const slices = { with: [], without: [] };
  const order = ["without", "with", "with", "without"];
  for (let count = 0, untilMs = performance.now() + PHASE_MS; performance.now() < untilMs; count += 1) {
    const kind = order[count % order.length];
    if (kind !== order.at((count - 1) % order.length) || count === 0) {
      await page.goto(kind === "with" ? cluster.url : "about:blank");
      await sleep(SETTLE_MS);
    }
    let from = await mark();
    for (let slice = 0; slice < SLICES_PER_WINDOW; slice += 1) {
      await sleep(SLICE_MS);
      const to = await mark();
      if (from.index !== null && to.index !== null) slices[kind].push([to.index - from.index, to.atMs - from.atMs]);
      from = to;
    }
  }
  const summaries = {
    mean: (all) => (1000 * all.reduce((sum, [commits]) => sum + commits, 0)) / all.reduce((sum, [, ms]) => sum + ms, 0),
    median: (all) => all.map(([commits, ms]) => (1000 * commits) / ms).sort((a, b) => a - b)[all.length >> 1],
  };
  for (const [name, of] of Object.entries(summaries)) {
    const open = of(slices.with);
    const closed = of(slices.without);
    const ratio = `${((100 * open) / closed).toFixed(1)}%`;
    print(`commits a second, ${name}: ${Math.round(open)} with the page, ${Math.round(closed)} without (${ratio})`);
  }
}

const browser = await launchChromium();
process.env.NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(HEAP_REPORTER)}`;
const cluster = await startDashboardCluster("--size", "5", "--chaos", "gentle", "--seed", "1", "--duration", "1h");
const graft = await connect({ servers: cluster.nats, cluster: "graft" });
try {
  const page = await browser.newPage({ viewport: { width: 1360, height: 820 } });
  await page.goto(cluster.url);
  await measureMemory(browser, page, cluster);
  await measureRates(page, cluster, graft);
} finally {
  await Promise.allSettled([graft.close(), browser.close()]);
  await cluster.stop();
}
