/**
 * The page in a browser, with a cluster behind it.
 *
 * @module-tag long
 */
import { expect, onTestFinished, test } from "vitest";
import { openDashboard } from "../../../src/lab/dashboard/server.ts";
import { Running } from "../../e2e/run-cluster.ts";
import { Browser, findChromium } from "./browser.ts";

const chromium = findChromium();
/** Nodes start again, on a machine that may be busy. */
const SOON = { timeout: 20_000 };

test.skipIf(chromium === null)(
  "in a browser (chromium): shows who leads, and its buttons do what they say",
  { tags: ["sample"] },
  async () => {
    const running = new Running(["--size", "3", "--json", "--dashboard", "0"]);
    onTestFinished(() => void running.child.kill("SIGINT"));
    const { url } = await running.line(({ type }) => type === "dashboard");
    const { node: leader } = await running.line(({ type }) => type === "leaderChange");
    const browser = new Browser(chromium ?? "");
    onTestFinished(() => browser.close());
    await browser.open(String(url));
    const shown = (selector: string) =>
      browser.evaluate(`document.querySelector(${JSON.stringify(selector)})?.textContent`);
    await expect.poll(() => shown("#summary"), SOON).toContain(`leader ${leader}`);
    expect(await browser.evaluate("document.querySelectorAll('tbody tr').length")).toBe(3);

    await browser.evaluate(`document.querySelector('button[title="crash ${leader}"]').click()`);
    await running.line(({ type, node }) => type === "leaderChange" && node !== leader);
    await expect.poll(() => shown("#ring g.red"), SOON).toBe(leader);
    await browser.evaluate("document.getElementById('line').value = 'put <b>k</b> 1'");
    await browser.evaluate("document.querySelector('form > button').click()");
    // What was typed is text, whatever stands in it.
    await expect.poll(() => shown("#lines"), SOON).toContain("<b>k</b> = 1");
    await browser.evaluate(
      "[...document.querySelectorAll('form button')].find(({ title }) => title === 'heal').click()",
    );
    await expect.poll(() => shown("#ring g.red"), SOON).toBeUndefined();

    running.child.kill("SIGINT");
    await expect.poll(() => shown("#summary"), SOON).toContain("The cluster has stopped");
    expect(browser.complaints.filter((text) => !text.includes("ERR_CONNECTION_REFUSED"))).toEqual([]);
  },
);

/** A page without a cluster behind it. */
async function served(name: string, port = 0) {
  const dashboard = await openDashboard({
    ...{ port, language: "en", labels: { refused: "no secret", over: "over", silent: "silent" } },
    onWatched: () => {},
    onCommand: () => {},
  });
  onTestFinished(() => dashboard.close());
  const emit = (term: number): void => {
    const summary = [{ text: `term ${term}`, style: "plain" }];
    const state = { type: "state", name, summary, faults: [], headings: [], nodes: [], leader: null };
    dashboard.broadcast(state);
  };
  emit(1);
  return { dashboard, emit, url: dashboard.url };
}

async function opened(url: string) {
  const browser = new Browser(chromium ?? "");
  onTestFinished(() => browser.close());
  await browser.open(url);
  return { browser, shown: (id: string) => browser.evaluate(`document.getElementById("${id}")?.textContent`) };
}

test.skipIf(chromium === null)(
  "in a browser (chromium): the next cluster's address, opened in the same tab, shows that cluster",
  async () => {
    const first = await served("first");
    const { browser, shown } = await opened(first.url);
    await expect.poll(() => shown("name"), SOON).toBe("first");
    await first.dashboard.close();
    const second = await served("second", Number(new URL(first.url).port));
    await expect.poll(() => shown("summary"), SOON).toBe("no secret");
    // But for what stands behind the #, it is the address that the tab has.
    await browser.evaluate(`location.href = "${second.url}"`);
    await expect.poll(() => shown("name"), SOON).toBe("second");
  },
);

test.skipIf(chromium === null)(
  "in a browser (chromium): what a process that was suspended said last is not taken for the present",
  async () => {
    const { url, emit } = await served("first");
    const { shown } = await opened(url);
    await expect.poll(() => shown("summary"), SOON).toBe("silent");
    emit(2);
    await expect.poll(() => shown("summary"), SOON).toBe("term 2");
  },
);
