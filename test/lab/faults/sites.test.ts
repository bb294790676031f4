/** How sites are written and checked: in options, on a command line, at the prompt and in scenarios. */
import { describe, expect, test } from "vitest";
import { usageMessage } from "../../../src/cli/args/usage.ts";
import { CLUSTER_COMMAND } from "../../../src/cli/commands/cluster/command.ts";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { checkFault } from "../../../src/lab/cluster/faults/check-fault.ts";
import { checkedPartition } from "../../../src/lab/cluster/faults/check-partition.ts";
import { checkOptions } from "../../../src/lab/cluster/options.ts";
import { completionOf } from "../../../src/lab/console/prompt-completion.ts";
import { parsePromptLine } from "../../../src/lab/console/prompt-grammar.ts";
import { parseProblemText } from "../../../src/lab/console/scenario-text.ts";
import { amongNodes, nodeSitesOf, siteOfNewNode } from "../../../src/lab/faults/sites.ts";
import { faultText } from "../../../src/lab/faults/write-fault.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { resolvedFault } from "../../../src/lab/scenario/resolve.ts";

const sites = { eu: 2, us: 2, asia: 1 };
const LAYOUT = { sites, rttMs: { "eu:us": 80, "eu:asia": 150, "us:asia": 150 } };
const PLACES = { nodeSites: nodeSitesOf(LAYOUT), sites: Object.keys(sites), clients: ["web", "host:42", "for"] };
const NODE_IDS = [...PLACES.nodeSites.keys()];
const en = translatorFor("en");

describe("the options of startCluster", () => {
  test("take one round trip, or one for every pair in either order, and give the size", () => {
    const rttMs = { "us:eu": 80, "eu:asia": "150ms", "us:asia": "0.15s" };
    expect(checkOptions({ sites, rttMs })).toMatchObject({ size: 5, layout: LAYOUT });
    expect(checkOptions({ sites: { a: 1, b: 1 }, rttMs: "1s", size: 2 }).layout?.rttMs).toEqual({ "a:b": 1000 });
  });

  test.each<[object, string]>([
    [{ sites: { n1: 1, eu: 2 } }, "got n1"],
    [{ sites: { leader: 3 } }, "got leader"],
    [{ sites: { "a:b": 3 } }, "got a:b"],
    [{ sites: { eu: 0, us: 3 } }, "got eu=0"],
    [{ sites: { eu: 50, us: 50 } }, "at most 99"],
    [{ sites: {} }, "1 to 16 sites"],
    [{ sites: ["eu"] }, "Invalid sites"],
    [{ sites, size: 3 }, "expected 5"],
    [{ sites, rttMs: { "eu:us": 80, "eu:asia": 80 } }, "nothing for us:asia"],
    [{ sites, rttMs: { "eu:mars": 80 } }, "got eu:mars"],
    [{ sites: { EU: 2, US: 1 }, rttMs: { "eu:us": 80 } }, "the sites are EU, US"],
    [{ sites, rttMs: { "eu:eu": 80 } }, "got eu:eu"],
    [{ sites, rttMs: { "eu:us": 80, "us:eu": 90 } }, "each pair once"],
    [{ sites, rttMs: -1 }, "0 to 10000 ms"],
    [{ sites, rttMs: Number.NaN }, "0 to 10000 ms"],
    [{ sites, rttMs: "soon" }, "Invalid rttMs"],
    [{ rttMs: 80 }, "without sites"],
    [{ sites, broker: "nats-server" }, "embedded broker"],
    [{ sites, nats: ["nats://127.0.0.1:4222"] }, "embedded broker"],
  ])("refuse %j", (options, message) => {
    expect(() => checkOptions(options)).toThrow(
      expect.objectContaining({ code: "INVALID_OPTION", message: expect.stringContaining(message) }),
    );
  });
});

describe("a partition of a live cluster", () => {
  const check = (sides: string[][], changes = {}) =>
    checkedPartition({ type: "partition", sides }, { ...PLACES, isEmbedded: true, ...changes }, false);

  test("holds messages only if it names a site or a client", () => {
    const others = ["n2", "us", "web"].map((name) => check([["n1"], [name]]).holds);
    expect(others).toEqual([undefined, true, true]);
  });

  test("has a named node on its own side, and not on that of its site", () => {
    expect(amongNodes(check([["eu"], ["n1", "us"]]), PLACES.nodeSites).sides).toEqual([["n2"], ["n1", "n3", "n4"]]);
  });

  test("says how a side is written", () => {
    expect(() => checkFault({ type: "partition", sides: ["eu", "us"] }, NODE_IDS, false)).toThrow('["eu"]');
  });

  test("is refused if a site and a client share a name, or if it names a client of a real nats-server", () => {
    expect(() => check([["eu"], ["us"]], { clients: ["eu"] })).toThrow("one meaning");
    expect(() => check([["n1"], ["web"]], { isEmbedded: false })).toThrow("real nats-server");
  });
});

test("a forced fault of the network takes an unknown name only if it can be a node's id", () => {
  const cut = (from: string) => () => checkFault({ type: "cut", links: [{ from, to: null }] }, NODE_IDS, true);
  expect(cut("n9")).not.toThrow();
  expect(cut("eu")).toThrow(expect.objectContaining({ code: "UNKNOWN_NODE" }));
});

test.each([
  ["no partition", [], "n1", "asia"],
  ["the emptiest site isolated", [[["asia"], ["eu", "us"]]], "n1", "eu"],
  ["the old leader's site isolated", [[["asia"], ["eu", "us"]]], "n5", "eu"],
  ["a site separated from the leader's alone", [[["asia"], ["eu"]]], "n1", "eu"],
  ["a site separated from that of two followers", [[["asia"], ["eu"]]], "n3", "asia"],
  ["a site separated from the leader by its id", [[["asia"], ["n3"]]], "n3", "eu"],
  ["only a client isolated", [[["web"], ["eu", "us", "asia"]]], "n1", "asia"],
  ["all sites isolated", [[["eu"], ["us"], ["asia"]]], null, "asia"],
])(
  "with %s, a new node joins the emptiest site that reaches a majority and the leader",
  (_, partitions, leader, site) => {
    expect(siteOfNewNode({ ...PLACES, leader, partitions })).toBe(site);
  },
);

describe("graft cluster", () => {
  const parse = (args: string) => CLUSTER_COMMAND.parse(args.split(" "), { LANG: "en_US.UTF-8" });

  test("reads --sites and --rtt", () => {
    const args = "--sites eu=2,us=2,asia=1 --rtt us:eu=80ms,eu:asia=150,us:asia=0.15s";
    expect(parse(args)).toMatchObject({ settings: { size: 5, layout: LAYOUT } });
  });

  test("joins repeated --sites and repeated pairs of --rtt, and takes the last value of any other flag", () => {
    const args = "--sites eu=2 --sites=us=2,asia=1 --rtt us:eu=80ms --rtt eu:asia=150,us:asia=150 --name a --name b";
    expect(parse(args)).toMatchObject({ settings: { size: 5, layout: LAYOUT, name: "b" } });
    expect(parse("--sites a=1,b=2 --rtt 10ms --rtt 20ms").settings.layout.rttMs).toEqual({ "a:b": 20 });
  });

  test.each([
    ["--sites a=1,b=2 --rtt a:b=2ms --rtt 80ms", "--rtt a:b=2ms and --rtt 80ms cannot be combined"],
    ["--sites a=1,b=2 --rtt 80ms --rtt a:b=2ms", "--rtt 80ms and --rtt a:b=2ms cannot be combined"],
    ["--sites a=1,b=2 --rtt a:b=2ms,80ms", '--rtt cannot be "a:b=2ms,80ms"'],
    ["--sites eu=1 --sites eu=2", "eu is listed twice"],
    ["--sites EU=2,US=1 --rtt eu:us=80ms", "as in --sites: EU, US"],
    ["--sites 北京=3", "Latin letter (A-Z, a-z)"],
    ["--sites eu", '--sites cannot be "eu"'],
    ["--sites eu=1,eu=2", "eu is listed twice"],
    ["--sites n2=3", 'cannot be named "n2"'],
    ["--sites a=1,b=1,c=1 --rtt a:b=1ms", "a:c is missing"],
    ["--sites a=1,b=2 --rtt 11s", "at most 10 s"],
    ["--sites a=1,b=2 --size 5", "--size 5 contradicts --sites"],
    ["--sites a=1,b=2 --broker nats-server", "embedded broker"],
    ["--rtt 80ms", "give --sites as well"],
  ])("refuses %s", (args, message) => {
    expect(usageMessage(en, parse(args).problem)).toContain(message);
  });
});

describe("the prompt", () => {
  const same = (name: string) => name;

  test.each([
    ["isolate eu", "partition eu | us asia"],
    ["isolate eu us for 5s", "partition eu | us | asia"],
    ['isolate "host:42" force', 'partition "host:42" | eu us asia'],
    ["partition eu web", "partition eu web | us asia"],
    ["partition n1, web", "partition n1 web | eu us asia"],
    ["isolate eu n4", "partition eu | n4 | us asia"],
    ["partition eu | us", "partition eu | us"],
    ["isolate n1 for 5s", "isolate n1"],
  ])("reads `%s` as `%s`", (line, statement) => {
    const { fault } = parsePromptLine(line, NODE_IDS, PLACES).command;
    expect(faultText(resolvedFault(fault, same, (name) => [name], PLACES))).toBe(statement);
  });

  test("completes sites and clients, but only in isolate and partition", () => {
    const offers = (line: string) => completionOf(line, { nodeIds: NODE_IDS, places: PLACES, keys: [] }).offers;
    expect([offers("isolate e"), offers("partition eu | w"), offers("crash e")]).toEqual([["eu"], ["web"], []]);
  });
});

describe("a scenario", () => {
  const CLUSTER = "cluster of 3, site eu 1, site us 1, site asia 1";

  test.each([
    ["cluster of 3, site eu 1, site us 1", "add up to the size"],
    ["cluster of 3, site n1 3", "cannot mean a node"],
    ["cluster of 3, site eu 1, site eu 2", "a new name"],
    ["cluster of 3, rtt 80ms", "after the sites"],
    [`${CLUSTER}, rtt eu <> us 80ms`, "for every pair"],
    [`${CLUSTER}, rtt eu <> us 80ms, rtt us <> eu 80ms`, "for each pair"],
    [`${CLUSTER}, rtt eu <> us 80ms, rtt 80ms`, "for each pair"],
    [`${CLUSTER}, rtt 11s`, "at most 10s"],
    [`${CLUSTER}\nclient web, site mars`, '"eu", "us" or "asia"'],
    [`${CLUSTER}\nclient eu`, "not in use"],
    [`${CLUSTER}\nlet eu be leader`, "not in use"],
    [`${CLUSTER}\ncrash eu`, "expected a node"],
  ])("`%s` is refused", (text, message) => {
    const problemOf = (error) => parseProblemText(en, "story", error.problem);
    expect(() => parseScenario(text)).toThrow(expect.toSatisfy((error) => problemOf(error).includes(message)));
  });
});
