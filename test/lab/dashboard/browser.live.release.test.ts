/**
 * Uses every control and every guided demo (a "story") of the dashboard in Chromium, and compares what the page shows
 * with the cluster's API. Each test has its own cluster and its own page.
 */

import { once } from "node:events";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { CHROMIUM, launchChromium } from "../../../scripts/chromium.mjs";
import { startDashboardCluster } from "../../../scripts/dashboard-cluster.mjs";
import { connect } from "../../../src/lib/client/connect.ts";
import type { Graft } from "../../../src/lib/client/graft.ts";
import { connectOperator } from "../../../src/lib/operations/manage/operator.ts";
import { type OperatorChannel, openOperatorChannel } from "../../../src/lib/operations/operator/channel.ts";
import { requestStatus } from "../../../src/lib/operations/operator/status.ts";
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from "../../../src/lib/store/keys/format.ts";
import { Running } from "../../e2e/run-cluster.ts";
import { storedRun, storedState } from "../../lib/operations/jobs/records.ts";
import { STEADY_FACTOR, STEADY_FLAGS } from "../../support/live-cluster.ts";
import { expectAccessible } from "./accessibility.ts";
import { serveGreeting } from "./scripted-page.ts";

const MARKUP = '<img src=x onerror="document.title=1">';

/** Runs in the page. Returns whether the story's card is wholly on the screen once the page has scrolled to a step. */
async function isStoryInView(): Promise<boolean> {
  for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
  const { top, bottom } = document.querySelector("#story").getBoundingClientRect();
  return top > -1 && bottom <= innerHeight;
}

describe.skipIf(CHROMIUM === null && process.env.GRAFT_CI !== "1")(
  "the page (needs chromium)",
  { timeout: 120_000 },
  () => {
    let cluster: Awaited<ReturnType<typeof startDashboardCluster>>;
    let browser: Browser;
    let page: Page;
    let graft: Graft;
    let operator: OperatorChannel;
    /** Collects the page's exceptions, its errors on the console, and its requests to any other server. */
    const problems: string[] = [];

    async function open(url: string): Promise<Page> {
      const opened = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: "en-US" });
      onTestFinished(() => opened.close());
      opened.on("pageerror", (error) => problems.push(String(error.stack)));
      opened.on("console", (message) => /Failed to load/.test(message.text()) || problems.push(message.text()));
      opened.on("request", (request) => request.url().startsWith(new URL(url).origin) || problems.push(request.url()));
      await opened.goto(url);
      return opened;
    }

    beforeAll(async () => {
      browser = await launchChromium();
    });
    beforeEach(async () => {
      cluster = await startDashboardCluster("--size", "3", ...STEADY_FLAGS);
      onTestFinished(() => cluster.stop());
      graft = await connect({ servers: cluster.nats, cluster: "graft", name: "tester" });
      operator = await openOperatorChannel({ servers: cluster.nats, cluster: "graft" });
      onTestFinished(async () => void (await Promise.allSettled([graft.close(), operator.close()])));
      page = await open(cluster.url);
      await agreesWithApi();
      await count("#ring [data-kind=heartbeat]").toBeGreaterThan(0);
    });
    afterEach(() => expect(problems.splice(0)).toEqual([]));
    afterAll(() => browser?.close());

    const click = (name: string, on = page) => on.getByRole("button", { name, exact: true }).click();
    const tab = (name: string, on = page) => on.getByRole("tab", { name }).click();
    const shows = (selector: string, on = page) =>
      expect.poll(async () => (await on.locator(selector).allTextContents()).join("|"));
    const count = (selector: string) => expect.poll(() => page.locator(selector).count());
    const status = () => requestStatus(operator, 1000);
    const value = async (key: string) => new TextDecoder().decode((await graft.kv.get(key))?.value);
    const hasEvent = (fields: object) =>
      expect.poll(() => cluster.events).toContainEqual(expect.objectContaining(fields));
    const lastEvent = (type: string) => cluster.events.findLast((event: { type: string }) => event.type === type);
    const follower = async () => (await status()).nodes.find(({ role }) => role === "follower")?.id ?? "";

    /** Waits until the cluster is healthy, and the ring and the logs show what every node reports. */
    async function agreesWithApi(on = page): Promise<void> {
      await tab("Logs", on);
      const difference = async () => {
        const { state, nodes } = await status();
        const reported = nodes.map(
          ({ id, role, term, detail }) => `${id} term ${term} ${role} commit ${detail?.report?.commitIndex}`,
        );
        const shown = await on.evaluate(() =>
          [...document.querySelectorAll("#ring .node")].map((node) => {
            const id = node.getAttribute("data-node");
            const parts = [
              node.querySelector(".term"),
              node.querySelector(".role"),
              document.querySelector(`#logs [data-node=${id}] small`),
            ];
            const text = [id, ...parts.map((part) => part?.textContent?.toLowerCase())].join(" ");
            // A small ring abbreviates the term.
            return text.replace(/ t(?=\d)/, " term ");
          }),
        );
        return state === "healthy" && String(reported) === String(shown) ? null : { state, reported, shown };
      };
      await expect.poll(difference).toBeNull();
    }

    async function heal(): Promise<void> {
      await click("Heal all");
      await agreesWithApi();
    }

    /** Plays a guided demo to its end, and calls `check` at each step. Its card must stay in view. */
    async function story(name: string, check: (step: number) => Promise<unknown>): Promise<void> {
      await click(name);
      for (let step = 1, isLast = false; !isLast; step += 1) {
        await shows("#story-title, .progress, #story-text").toContain(`${name}|Step ${step} of`);
        await shows("#story-next").toMatch(/Next|Finish/);
        await shows("#story-text").toMatch(/^[^{}]{40,}$/);
        await check(step);
        await expect.poll(() => page.evaluate(isStoryInView)).toBe(true);
        isLast = (await page.locator("#story-next").textContent()) === "Finish";
        await page.locator("#story-next").click();
      }
      await page.locator("#story").waitFor({ state: "hidden" });
      await agreesWithApi();
    }

    test("a fault's bar leads to the list of faults, whose button ends that fault alone", async () => {
      const node = await follower();
      await tab("Events");
      for (const line of [`link all > ${node} duplicate 50%`, `disk ${node} slow 5ms`]) {
        await page.locator("#line").fill(line);
        await page.locator("#line").press("Enter");
        await shows(".faults span").toContain(line);
      }
      await page.locator(".faults span").first().click();
      await shows("#faults .chosen").toMatch(/^#1link all > n\d duplicate 50%[1-9]\d* hits?.* leftHeal$/);
      await shows("#tab-faults .tag").toBe("2");
      await expectAccessible(page);
      await page.getByRole("button", { name: "Heal #1" }).dblclick();
      await shows("#toast").toContain("healed #1 link");
      await shows("#faults li b").toBe("#2");
      await page.locator(".faults span").first().click({ force: true });
      await shows("#toast").toBe("That fault is no longer in force.");
      await click("Heal #2");
      await shows("#faults .note:visible").toBe("No fault is in force.");
    });

    test("a new user crashes the leader, replays the election slowly, and sees why the winner won", async () => {
      const { node: old, term: oldTerm } = lastEvent("leaderChange");
      const posted: (string | null)[] = [];
      page.on("request", (request) => request.url().includes("/command") && posted.push(request.postData()));
      // A double click counts once.
      await page.getByRole("button", { name: "Crash the leader" }).dblclick();
      await expect.poll(() => lastEvent("why").why.previous).toBe(old);
      const { leader, term } = lastEvent("why").why;
      await shows("#why-title").toBe(`Why ${leader} won term ${term}`);
      await shows("#why dd").toContain(`${old} died.`);
      await shows("#why dd").toContain("2 of 3 votes");
      await shows("#why .chips li").toMatch(/No writes for \d/);
      await shows(".ballots .down b").toBe(old);
      await count(".outages i").toBeGreaterThan(0);
      await shows(".faults span").toBe(`crash ${old}`);
      expect(posted).toEqual(["crash leader"]);

      await page.getByLabel("Speed").selectOption("4");
      await click("Replay slowly");
      await shows("#caption").toContain(`so ${leader} commits it`);
      await shows("#play").toBe("Play slowly");
      // Stepping back leads through the winner's candidacy to the crash, while the cluster runs on.
      const captions: string[] = [];
      const exactTime = () => page.locator("#replay-badge").getAttribute("title");
      while (captions.at(-1) !== `${old} goes down.` && captions.length < 60) {
        const before = await exactTime();
        await click("Previous message");
        await expect.poll(exactTime).not.toBe(before);
        captions.push((await page.locator("#caption").textContent()) ?? "");
        if (captions.at(-1)?.includes(`${leader} starts term ${term}`))
          await shows(`#ring [data-node=${leader}] .role`).toBe("Candidate");
        if (captions.at(-1)?.includes("for its vote")) await count("#ring [data-kind=voteRequest]").toBeGreaterThan(0);
      }
      expect(captions.join(" ")).toMatch(
        new RegExp(`${leader} has a majority.*for its vote.*${leader} starts term.*goes down`),
      );
      await click("Next message");
      await shows("#caption").toBe(captions.at(-2));
      await expectAccessible(page);

      await click("Earlier election");
      await shows("#why-title").toBe(`Why ${old} won term ${oldTerm}`);
      await click("Later election");
      await shows("#why-title").toContain(`term ${term}`);
      await page.getByLabel("Time shown").selectOption("Infinity");
      await page.locator(`.bands [data-term="${oldTerm}"]`).click();
      await shows("#why-title").toContain(`term ${oldTerm}`);
      await click("Back to live");
      await heal();
    });

    test("a laptop shows the logs of five nodes with their whole legend, marks a panel that scrolls, and writes a term as the lessons do", async () => {
      await page.setViewportSize({ width: 1366, height: 768 });
      for (const size of [4, 5]) {
        await click("Add a node");
        await shows("#toast").toContain(`n${size} has caught up`);
      }
      const firstElection = await page.locator("#why-title").textContent();
      await click("Crash the leader");
      await shows("#toast").toContain('until you heal it in the Faults tab, or click "Heal all"');
      await shows("#why-title").not.toBe(firstElection);
      const bottomOf = (selector: string) =>
        page.locator(selector).evaluate((element) => element.getBoundingClientRect().bottom);
      expect(await bottomOf("#panel-logs .legend")).toBeLessThanOrEqual(await bottomOf("#panel-logs"));
      expect(await page.locator("#panel-logs").evaluate((panel) => panel.scrollHeight - panel.clientHeight)).toBe(0);
      await shows("#panel-logs .legend li:last-child").toBe("t1 means term 1");
      // A locator would find the cell in one call and read it in the next, and the page can replace it in between.
      const termPrefix = () => getComputedStyle(document.querySelector("#logs .entry b"), "::before").content;
      expect(await page.evaluate(termPrefix)).toBe('"t"');

      // The evidence varies, so a larger font makes sure that the explanation is cut off.
      await page.locator("#why dl").evaluate((list) => list.style.setProperty("font-size", "24px"));
      const hasArrow = () =>
        page.locator("#why").evaluate((panel) => getComputedStyle(panel, "::after").content !== "none");
      await expect.poll(hasArrow).toBe(true);
      const scrollToEnd = () => page.locator("#why").evaluate((panel) => panel.scrollTo(0, panel.scrollHeight));
      await expect.poll(() => scrollToEnd().then(hasArrow)).toBe(false);
    });

    test("the user can pause the view, step back to a heartbeat, and move the time slider to the start", async () => {
      await page.getByLabel("Heartbeats").check();
      await click("Pause");
      await click("Previous message");
      await shows("#caption").toContain("heartbeat");
      await page.getByLabel("Heartbeats").uncheck();
      await page.getByLabel("Moment shown").press("Home");
      await shows("#replay-badge").toBe("Replay at 0.000 s");
      await count("#ring .leader").toBe(0);
      await page.getByLabel("Moment shown").press("End");
      await shows("#live").toBe("Live");
      await click("Pause");
      await click("Play slowly");
      await shows("#play").toBe("Pause");
      await page.locator("#live").click();
    });

    test("each item of a node's and a link's menu injects its fault, by keyboard", async () => {
      const node = await follower();
      const choose = async (selector: string, name: string): Promise<void> => {
        await page.locator(selector).first().press("Enter");
        await page.locator("#menu").getByRole("button", { name }).press("Enter");
      };
      const onNode = `#ring [data-node=${node}]`;
      const onLink = `#ring [data-link~=${node}]`;
      const faults = [
        [onNode, "Pause for", "pause", ".node.faulty"],
        [onNode, "Isolate", "isolate", ".sides .minority"],
        [onNode, "Slow the disk", "disk", ".node.faulty"],
        [onLink, "Cut", "cut", ".link.cut"],
        [onLink, "Delay", "link", ".link.faulty"],
        [onLink, "Drop", "link", ".link.faulty"],
      ];
      for (const [selector = "", name = "", type, mark = ""] of faults) {
        await choose(selector, name);
        await count(mark).toBe(1);
        await expect.poll(() => lastEvent("faultBegan").active.fault.type).toBe(type);
        await choose(onLink, "Heal all");
        await count(mark).toBe(0);
      }
      await page.locator(onNode).click();
      await shows("#menu dd").toContain(`Follower|${(await status()).term}|`);
      await expectAccessible(page);
      await click("Crash");
      await hasEvent({ type: "nodeStopped", node });
      await shows(`${onNode} .role`).toBe("Down");
      await shows("#toast").toContain(`${node} has crashed`);
      await click("Crash the leader");
      await shows("#toast.failed").toContain("would break the quorum");
      await choose(onNode, "Restart");
      await agreesWithApi();
      await choose(onNode, "Make leader");
      await expect.poll(async () => (await status()).leader).toBe(node);
      await shows("#why dd").toContain(`The old leader told ${node} to take over.`);
      await shows("#why .chips li").not.toContain("lost contact");
      await click("Add a node");
      await count("#ring .node").toBe(4);
      await shows("#toast").toContain("n4");
      await choose("#ring [data-node=n4]", "Remove");
      await count("#ring .node").toBe(3);
      await agreesWithApi();
    });

    test("writes go on through a partition, and the charts measure them", async () => {
      await click("Keep writing");
      await page.getByRole("tab", { name: "Logs" }).press("ArrowRight");
      await page.keyboard.press("ArrowRight");
      for (const name of ["commit", "sync", "heartbeatGap"])
        await shows(`[data-chart=${name}] figcaption`).toMatch(/mean \d/);
      await shows("[data-chart=commits] figcaption span").toMatch(/^[1-9]/);
      await count("#charts canvas").toBe(4);
      await expectAccessible(page);
      const { node: old } = lastEvent("leaderChange");
      await click("Split the network");
      await count(".link.cut").toBe(2);
      await shows("#why dd").toContain(`${old} was cut off`);
      await click("Keep writing");
      await count("#writes[aria-pressed=false]").toBe(1);
      expect(Number(await value("demo/b"))).toBeGreaterThan(0);
      await heal();
    });

    test("the Store tab shows the chosen namespace, and returns to the default namespace when the chosen one is deleted", async () => {
      const access = { servers: cluster.nats, cluster: "graft" };
      const [admin, shop] = await Promise.all([connectOperator(access), connect({ ...access, namespace: "shop" })]);
      onTestFinished(async () => void (await Promise.all([admin.close(), shop.close()])));
      await admin.createNamespace("shop", { storeBytes: 1024 });
      await shop.kv.put("cart", "full");
      await tab("Store");
      await page.getByLabel("Namespace", { exact: true }).selectOption("shop");
      await shows("#keys td").toMatch(/^cart\|full\|\d+$/);
      await shows("#store h3").toContain("264B of 1.0KB");
      await count("#store form:visible").toBe(0);
      await expectAccessible(page);
      await admin.deleteNamespace("shop");
      await count("#store select:visible").toBe(0);
      await count("#store form:visible").toBe(1);
    });

    test("the Store tab and the prompt show HTML in keys, values and lock names as plain text", async () => {
      await tab("Store");
      await page.getByLabel("Key", { exact: true }).fill("<b>名</b>");
      await page.getByLabel("Value").fill(MARKUP);
      await click("Write");
      await expect.poll(() => value("<b>名</b>")).toBe(MARKUP);
      await page.getByLabel("Filter by prefix").fill("<b>");
      await shows("#keys td").toBe(`<b>名</b>|${MARKUP}|${(await graft.kv.get("<b>名</b>"))?.revision}`);
      await page.getByLabel("Filter by prefix").fill("");
      await graft.locks.request(MARKUP, async ({ fencingToken }) => {
        await shows("#locks code, #locks li").toBe(`${MARKUP}|tester holds token ${fencingToken}`);
        await shows("#leases").toMatch(new RegExp(`tester[\\d.]+ m?s / ${STEADY_FACTOR * 5}\\.0 s`));
        await expectAccessible(page);
      });
      await tab("Events");
      await page.getByLabel("Command, such as help").fill("get <b>名</b>");
      await click("Run");
      await shows("#lines li").toContain(`<b>名</b> = ${MARKUP}`);
      await count("main img").toBe(0);
    });

    test("the Store form stores keys and values exactly as they are typed", async () => {
      await tab("Store");
      for (const text of ['"quoted"', ' a "b" c ', "x # y"]) {
        await page.getByLabel("Key", { exact: true }).fill(text);
        await page.getByLabel("Value").fill(text);
        await click("Write");
        await expect.poll(() => value(text)).toBe(text);
      }
    });

    /** Replaces the text of a field through the clipboard. */
    async function paste(label: string, text: string): Promise<void> {
      await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
      await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
      await page.getByLabel(label, { exact: true }).selectText();
      await page.keyboard.press("ControlOrMeta+V");
    }

    test("pasted text is stored whole, up to the store's own limits and with its line breaks", async () => {
      await tab("Store");
      const pairs = [
        [`${"k".repeat(KEY_BYTES_MAX - 1)}1`, "one\ntwo\n"],
        [`${"k".repeat(KEY_BYTES_MAX - 1)}2`, "one\r\ntwo\r\n"],
        // The euro sign has three bytes. Chromium takes minutes to lay out this much Chinese if it has no font for it.
        ["largest", '"€" '.repeat(VALUE_BYTES_MAX / 6) + "x".repeat(VALUE_BYTES_MAX % 6)],
      ];
      for (const [key, text] of pairs) {
        await paste("Key", key);
        await paste("Value", text);
        await page.keyboard.press("Enter");
        await expect.poll(async () => (await value(key)) === text).toBe(true);
      }
      await tab("Events");
      await paste("Command, such as help", `put typed ${"v".repeat(8000)}\n`);
      await click("Run");
      await expect.poll(() => value("typed")).toBe("v".repeat(8000));
      expect((await page.locator("#lines li", { hasText: "put largest" }).innerText()).length).toBeLessThan(200);
    });

    test("a pasted value keeps its CR LF when its deletion is undone, and a value that is typed next has LF", async () => {
      await tab("Store");
      await paste("Key", "undone");
      await paste("Value", "one\r\ntwo");
      const press = async (...keys: string[]) => {
        for (const key of keys) await page.keyboard.press(key);
      };
      await press("ControlOrMeta+A", "Delete", "ControlOrMeta+Z", "Enter");
      await expect.poll(() => value("undone")).toBe("one\r\ntwo");
      await press("ControlOrMeta+A", "a", "Shift+Enter", "b", "Enter");
      await expect.poll(() => value("undone")).toBe("a\nb");
    });

    test("a field refuses pasted text that it cannot pass on whole, says why, and sends nothing", async () => {
      const posted: string[] = [];
      page.on("request", (request) => request.method() === "POST" && posted.push(request.url()));
      await tab("Store");
      await paste("Key", "名".repeat(342));
      await click("Write");
      await shows("#toast").toContain(`1026 bytes, and the store takes at most ${KEY_BYTES_MAX}`);
      await paste("Key", "key");
      await paste("Value", "v ".repeat(VALUE_BYTES_MAX / 2).concat("v"));
      await click("Write");
      await shows("#toast").toContain(`${VALUE_BYTES_MAX + 1} bytes, and the store takes at most ${VALUE_BYTES_MAX}`);
      await paste("Value", "one\r\ntwo\nthree");
      await shows("#toast").toContain("one kind of line break");
      await paste("Key", "one\ntwo");
      await shows("#toast").toContain("only one line");
      expect(await page.getByLabel("Key", { exact: true }).inputValue()).toBe("key");
      await paste("Filter by prefix", "f".repeat(1025));
      await shows("#toast").toContain("1025 bytes, and may have at most 1024");
      await tab("Events");
      await paste("Command, such as help", "put a 1\nput b 2");
      await shows("#toast").toContain("only one line");
      await paste("Command, such as help", `put a ${"v".repeat(8187)}`);
      await click("Run");
      await shows("#toast").toContain("8193 bytes, and may have at most 8192");
      expect(await page.locator("#line").inputValue()).toHaveLength(8193);
      expect(posted).toEqual([]);
    });

    test('a double click on Write writes once, and the new key is listed even after "Read on"', async () => {
      await graft.kv.put("long", "v".repeat(5000));
      await tab("Store");
      await click("Read on");
      await shows(":focus").toBe("All keys");
      await page.getByLabel("Key", { exact: true }).fill("new");
      const posted: string[] = [];
      page.on("request", (request) => request.method() === "POST" && posted.push(request.postDataJSON().type));
      await page.getByRole("button", { name: "Write", exact: true }).dblclick();
      await shows("#keys td:first-child").toBe("long|new");
      expect(posted).toEqual(["prefix", "put"]);
    });

    test("the Store tab tells keys apart that differ in invisible characters or at their end, and opens a long value", async () => {
      const long = "k".repeat(1023);
      const keys = [
        "a\tb",
        "a\nb",
        "a  b",
        "a b",
        "a b ",
        "a\u00a0b",
        "a\u200bb",
        "e\u0301",
        `${long}1`,
        `${long}2`,
        "é",
      ];
      await graft.kv.transact({ write: keys.map((key) => ({ put: key, value: `${"v".repeat(5000)}end` })) });
      await tab("Store");
      await expect.poll(() => page.locator("#keys td:first-child").allInnerTexts()).toEqual(keys);
      const drawnMarks = (marks) => marks.map((mark) => JSON.parse(getComputedStyle(mark, "::before").content));
      expect(await page.locator("#keys .escape").evaluateAll(drawnMarks)).toEqual([
        "\\t",
        "\\n",
        "\\u{a0}",
        "\\u{200b}",
        "\\u{301}",
      ]);
      await count("#keys .space").toBe(5);
      await page
        .locator("#keys tr", { hasText: `${long}2` })
        .getByRole("button", { name: "Read on" })
        .click();
      await shows("#keys td").toMatch(/^k+2\|v{5000}end\|\d+$/);
      await shows(":focus").toBe("All keys");
      const { y } = await page.locator("#keys tbody tr").boundingBox();
      expect(y).toBeGreaterThan(0);
      await expectAccessible(page);
      await graft.kv.put(`${long}2`, "v ".repeat(20_000));
      await shows("#keys td .note").toContain("40000 bytes");
      expect(await page.locator("#keys *").count()).toBeLessThan(30);
      await click("All keys");
      await count("#keys tbody tr").toBe(keys.length);
    });

    test("a value of the Store tab is copied as it is stored, keeps its emoji, and has its lines only when it is opened", async () => {
      const value = JSON.stringify(["❤️", "👨‍👩‍👧", 1, 2, 3, 4], null, 2);
      await graft.kv.put("list", value);
      await tab("Store");
      const shown = page.locator("#keys td:nth-child(2) code");
      const selectedText = async () => {
        await shown.selectText();
        return page.evaluate(() => getSelection().toString());
      };
      await expect.poll(selectedText).toBe(value);
      await count("#keys .escape").toBe(7);
      const { height } = await shown.boundingBox();
      await page.locator("#store input[type=search]").fill("list");
      await expect.poll(async () => (await shown.boundingBox()).height).toBeGreaterThan(2 * height);
      expect(await selectedText()).toBe(value);
    });

    test("a scrolled page shows that the command has stopped or was started again, and a control says that it has failed", async () => {
      await page.setViewportSize({ width: 390, height: 664 });
      await tab("Store");
      await page.getByLabel("Key", { exact: true }).fill("a");
      await cluster.stop();
      await shows("#notices").toContain("The command has stopped");
      await click("Write");
      await shows("#toast.failed").toContain("The request has failed. The command has stopped");
      expect(await page.evaluate(() => scrollY)).toBeGreaterThan(100);
      expect((await page.locator("#notices").boundingBox()).y).toBe(0);

      await serveGreeting(() => [], Number(new URL(cluster.url).port));
      await shows("#notices").toContain("not that of the running command");
      await click("Heal all");
      await shows("#toast.failed").toContain("not that of the running command");
    });

    test("a guided demo stops when the user changes the cluster, keeps the user's fault, and can be started again", async () => {
      const isAtStep = async (step: number) => {
        await shows(".progress").toContain(`Step ${step} of`);
        await shows("#story-text").not.toMatch(/has stopped|Working on/);
        await shows("#story-next").toBe("Next");
      };
      const hasStopped = () => shows("#story-text").toContain("The story has stopped");
      await click("Partition");
      await isAtStep(1);
      await click("Next");
      await isAtStep(2);
      await click("Heal all");
      await hasStopped();
      await count("#story-next:visible").toBe(0);

      const onFollower = async (name: string) => {
        await page.locator(`#ring [data-node=${await follower()}]`).press("Enter");
        await page.locator("#menu").getByRole("button", { name }).press("Enter");
      };
      const writeDemoKey = async () => {
        await tab("Store");
        await page.getByLabel("Key", { exact: true }).fill("demo/p");
        await click("Write");
      };
      const transfer = async () => {
        await onFollower("Make leader");
        await shows("#why dd").toContain("to take over");
      };
      for (const change of [writeDemoKey, transfer, () => click("Keep writing"), () => onFollower("Crash")]) {
        await click("Start again");
        await isAtStep(1);
        await change();
        await hasStopped();
      }
      await click("Leave");
      await page.locator("#story").waitFor({ state: "hidden" });
      await count("#ring .node.down").toBe(1);
    });

    test('the guided demo "First election" replays the cluster\'s first election, whatever the user changes meanwhile', async () => {
      const { node } = cluster.events.find(({ type }: { type: string }) => type === "leaderChange");
      await story("First election", async (step) => {
        if (step === 1) await shows("#ring .role").toMatch(/^(Starting\|)*Follower(\|Follower|\|Starting)*$/);
        if (step === 2) await click("Keep writing");
        if (step === 3) await click("Keep writing");
        if (step === 3) await shows(`#ring [data-node=${node}] .role`).toBe("Candidate");
        if (step !== 4) return;
        await shows("#ring .leader .id").toBe(node);
        await click("Show again");
        await shows("#replay-badge").toContain("Replay");
      });
    });

    test("the page links to the Raft lessons, and the dashboard's server serves them", async () => {
      const lessons = await open(new URL(await page.locator("#lessons-link").getAttribute("href"), cluster.url).href);
      await shows("#step-position", lessons).toMatch(/^Step 1 of/);
    });

    test('the guided demo "Leader crash" shows a new leader, and leaving a demo heals its faults', async () => {
      const { leader: old } = await status();
      await story("Leader crash", async (step) => {
        if (step === 4) {
          const [, time] = /could commit for (.+)\.$/.exec(await page.locator("#story-text").innerText()) ?? [];
          await shows("#why .chips li").toContain(`No writes for ${time}|`);
        }
        if (step !== 3) return;
        await shows("#ring .down .id").toBe(old);
        await shows("#ring .leader .id").toBe(lastEvent("leaderChange").node);
      });
      await click("Snapshot");
      await count("#ring .node.down").toBe(1);
      await click("Leave");
      await agreesWithApi();
    });

    /** Fills the Store tab with keys before the stories' own, and makes the window that of a projector at 150%. */
    async function useProjector(): Promise<void> {
      await graft.kv.transact({ write: Array.from({ length: 60 }, (_, at) => ({ put: `demo/${at}`, value: "1" })) });
      await page.setViewportSize({ width: 853, height: 480 });
    }

    test('the guided demo "Partition" shows a divergent log and its repair on a projector', async () => {
      await useProjector();
      await story("Partition", async (step) => {
        if (step === 3) await shows("#logs .conflict small").toBe("p|q|r");
        if (step === 3) await expectAccessible(page);
        if (step === 4) await count("#logs .conflict").toBe(0);
        if (step === 5) await shows("#keys td").toContain("demo/partition/x|kept");
      });
      expect(await Promise.all(["demo/partition/p", "demo/partition/y"].map(value))).toEqual(["", "kept"]);
      await tab("Store");
      await shows("#keys td").toMatch(/^demo\/0\|/);
    });

    test('the guided demo "Snapshot" makes a follower install a snapshot, on a projector', async () => {
      await useProjector();
      let node = "";
      await story("Snapshot", async (step) => {
        if (step === 1) node = lastEvent("faultBegan").active.fault.nodes[0];
        if (step === 3) await count("#logs .leader .snapshot").toBeGreaterThan(0);
        if (step === 4) await shows("#caption").toContain(`A snapshot replaces the log of ${node}`);
      });
      expect((await status()).nodes.find(({ id }) => id === node)?.detail?.report?.snapshotIndex).toBeGreaterThan(4096);
    });

    test('the guided demo "Fencing token" shows that the write of a paused lock holder is refused, on a projector', async () => {
      await useProjector();
      const others = Array.from({ length: 21 }, (_, at) => `a/${at}`);
      for (const name of others) void graft.locks.request(name, ({ signal }) => once(signal, "abort")).catch(() => {});
      await expect.poll(() => graft.locks.query({ prefix: "a/" })).toHaveLength(others.length);
      await story("Fencing token", async (step) => {
        if (step !== 2 && step !== 4) return;
        const [{ holders = [], waiters = [] } = {}] = await graft.locks.query({ prefix: "demo/" });
        expect([...holders, ...waiters].map(({ client }) => client)).toEqual(step === 2 ? ["alice", "bob"] : ["bob"]);
        await shows("#locks .lock:first-child .holder").toBe(
          `${holders[0]?.client} holds token ${holders[0]?.fencingToken}`,
        );
        await shows("#keys td").toMatch(new RegExp(`^demo/fencing/page\\|${holders[0]?.client}\\|\\d+$`));
        await shows("#leases .lease:first-child code").toBe(holders[0]?.client);
        await page.getByLabel("Filter by prefix").fill("other");
      });
      expect(await value("demo/fencing/page")).toBe("bob");
    });

    test("`graft dashboard` shows the same cluster and its next election, and offers no commands", async () => {
      const attached = new Running(["dashboard", "--nats", cluster.nats, "--json"], {}, "graft");
      onTestFinished(() => void attached.child.kill("SIGKILL"));
      const other = await open(String((await attached.line(({ type }) => type === "dashboard")).url));
      await agreesWithApi(other);
      expect(await other.locator(".actions, #stories, form").filter({ visible: true }).count()).toBe(0);
      const { leader: old } = await status();
      await click("Crash the leader");
      await shows("#ring .down .id", other).toBe(old);
      await shows("#why dd", other).toContain("2 of 3 votes");
      await shows("#why-title", other).toContain(`Why ${(await status()).leader} won`);
      await shows("#live.is-live", other).toBe("Live");
      attached.child.kill("SIGINT");
      await shows("#notices", other).toContain("The command has stopped");
      await shows("#live:not(.is-live)", other).toBe("Not live");
      await shows("#summary.unhealthy b", other).toBe("Not observed");
      await click("Heal all");
    });

    /**
     * Stores 3,000 schedules, of which one has failed, one is overdue and one is damaged, and a group without replicas.
     */
    async function storeJobs(): Promise<void> {
      const hourMs = (ago: number): number => Date.now() - ago * 3_600_000;
      const runs = Array.from({ length: 20 }, (_, at) =>
        storedRun(hourMs(19 - at), { number: at + 1, ...(at % 8 === 3 && { outcome: "failed", error: MARKUP }) }),
      );
      const records: [string, unknown][] = [
        ["schedules/<b>report", storedState(hourMs(-1), { runs: 20, lastRun: runs.at(-1) ?? null })],
        ["schedules/broken", "?"],
        [
          "schedules/unattended",
          storedState(hourMs(2), { times: { everyMs: 3_600_000 }, lastRun: storedRun(hourMs(3)) }),
        ],
        ["shards/orphans/list", ["eu", MARKUP]],
      ];
      for (const [at, run] of runs.entries()) records.push([`runs/<b>report/${at}`, run]);
      for (let at = 0; at < 2997; at += 1) records.push([`schedules/tenant-${at}`, storedState(hourMs(-2))]);
      const writes = records.map(([key, record]) => ({ put: `_graft/${key}`, value: JSON.stringify(record) }));
      while (writes.length > 0) await graft.kv.transact({ write: writes.splice(0, 100) });
    }

    test("the cluster's own dashboard and `graft dashboard` show alarms, and the failed and overdue jobs among 3,000", async () => {
      await storeJobs();
      void graft.shards("mail", 3).run(({ signal }) => once(signal, "abort"));
      const attached = new Running(["dashboard", "--nats", cluster.nats, "--json"], {}, "graft");
      onTestFinished(() => void attached.child.kill("SIGKILL"));
      const other = await open(String((await attached.line(({ type }) => type === "dashboard")).url));
      for (const on of [page, other]) {
        await tab("Jobs", on);
        await shows(".share > *", on).toBe(`no owner|2|eu, ${MARKUP}|tester|3|0, 1, 2`);
        await shows("#jobs h3", on).toContain("3000 in all, 2 failed, 1 overdue");
        await shows("#schedules code", on).toMatch(/^<b>report\|broken\|unattended\|tenant-0\|/);
        await shows("#schedules .job-error.red", on).toContain(`web-1 · ${MARKUP}`);
        await shows("#schedules .job-error.red", on).toMatch(/^tick \S+Z · /);
      }
      await count("#schedules .job:first-child rect.succeeded").toBe(17);
      await count("#schedules rect.failed").toBe(3);
      await shows("#schedules .job:first-child rect.succeeded title").toMatch(/^(tick [^|]+ · web-1 · 1\.0 s\|?){17}$/);
      await shows("#schedules .job:nth-child(3) .job-title small").toBe("every 1 h 00 m");
      await count("#schedules .job").toBe(40);
      await count("main img").toBe(0);
      await shows("#notices").not.toContain("quota");

      await graft.limits.set({ storeBytes: 1000 });
      await click("中文", other);
      await shows("#notices .alarm").toContain("the namespace default has nearly reached its quota");
      await shows("#notices .alarm", other).toContain("告警：命名空间 default");
      await count("#summary.unhealthy").toBe(1);
      await shows("#schedules .bad", other).toMatch(/^失败\|记录已损坏\|已逾期 2 小时/);
      await expectAccessible(page);
      await other.setViewportSize({ width: 360, height: 740 });
      await expect.poll(() => other.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
      await other.getByLabel("按名称或命名空间筛选").fill("-2996");
      await shows("#schedules code", other).toBe("tenant-2996");
      await page.getByLabel("Filter by name").fill("nothing");
      await shows("#jobs > .note").toContain("No schedules or shards");
      await graft.limits.set({ storeBytes: 0 });
      await shows("#notices").not.toContain("quota");
    });

    test("a projector at 150% shows the whole ring beside the explanation, and every tab fits its column", async () => {
      await page.setViewportSize({ width: 853, height: 480 });
      await page.evaluate(() => scrollTo(0, 0));
      const [ring, side] = await Promise.all(["#ring", "#side"].map((id) => page.locator(id).boundingBox()));
      expect(side.x).toBeGreaterThanOrEqual(ring.x + ring.width);
      expect(ring.y + ring.height).toBeLessThanOrEqual(480);
      for (const name of ["Store", "Charts", "Events", "Jobs", "Logs"]) {
        await tab(name);
        await count(`[aria-selected=true]:text("${name}")`).toBe(1);
        const overflowPx = () => page.getByRole("tabpanel").evaluate((panel) => panel.scrollWidth - panel.clientWidth);
        await expect.poll(overflowPx).toBe(0);
      }
    });

    test("the page fits a phone, remembers the language and the dark theme after a reload, and respects reduced motion", async () => {
      await click("Switch between light and dark");
      await click("中文");
      await page.setViewportSize({ width: 360, height: 740 });
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.reload();
      await shows("#summary").toContain("3 个节点中 3 个在运行");
      expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
      for (const name of ["存储", "图表", "事件", "任务", "日志"]) {
        await tab(name);
        await count(`[aria-selected=true]:text("${name}")`).toBe(1);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
        expect(await page.getByRole("tabpanel").evaluate((panel) => panel.scrollWidth - panel.clientWidth)).toBe(0);
      }
      await shows("#lines").toContain("领导者");
      expect(await page.locator("#ring [data-kind]").count()).toBe(0);
      await expectAccessible(page);
    });

    test("the page reports a missing or wrong secret in its URL and a silent server, and connects when the URL is corrected", async () => {
      const server = await serveGreeting(() => [{ type: "trace", nowMs: 1, records: [], entries: [] }]);
      const other = await open(new URL(server.url).origin);
      await shows("#notices", other).toContain("lacks its secret");
      const stale = await open(`${server.url}0`);
      await shows("#notices", stale).toContain("not that of the running command");
      await other.evaluate(`location.href = "${server.url}"`);
      await other.locator("#notices .silent").waitFor();
      server.trace({ type: "trace", nowMs: 2, records: [], entries: [] });
      await shows("#notices", other).toBe("");
    });
  },
);
