import { describe, expect, test } from "vitest";
import { OWNERS } from "../../../bench/harness/flags.ts";
import { BENCHES } from "../../../bench/registry.ts";
import { requestOf } from "../request.ts";

describe("the command line of the benchmarks", () => {
  test("accepts --broker together with --peers", () => {
    expect(requestOf("failover", "--peers", "graft", "--broker", "nats-server").options.broker).toBe("nats-server");
  });

  test("gives each benchmark its own defaults", () => {
    for (const [name, bench] of Object.entries(BENCHES)) {
      const { options: own } = requestOf(name);
      const cases = bench.cases.filter((one) => one !== "site-loss");
      expect(own).toMatchObject({ trials: bench.trials, nodes: bench.nodes, broker: "embedded", cases });
    }
  });

  test("parses the given options", () => {
    expect(
      requestOf("failover", "--trials", "7", "--case", "kill,crash", "--broker=nats-server", "--out", "x"),
    ).toMatchObject({
      name: "failover",
      out: "x",
      options: { trials: 7, cases: ["crash", "kill"], broker: "nats-server" },
    });
    expect(requestOf("commit", "--nodes", "3,5,3", "--outstanding", "1,16").options).toMatchObject({
      nodes: [3, 5],
      outstanding: [1, 16],
    });
  });

  test.each([
    ["150-300", 30],
    ["299-600", 59],
    ["300-600", 100],
    ["3-6", 1],
  ])("derives the default heartbeat from the election timeout: %s gives %i ms", (timeout, heartbeatMs) => {
    const { setting } = requestOf("failover", "--election-timeout", timeout).options;
    expect(setting).toMatchObject({ flags: `--election-timeout ${timeout}`, cluster: { timing: { heartbeatMs } } });
  });

  test("merges equal values in a list (1s,1000), and accepts full-width digits and commas", () => {
    expect(requestOf("failover", "--sync", "1s,1000").options).not.toHaveProperty("sweep");
    expect(requestOf("failover", "--nodes", "３，５　--rtt", "1、2").options.sweep?.combinations).toHaveLength(4);
  });

  test("reads a number without a unit as milliseconds, and a single election timeout T as the range from T to 2T", () => {
    const line = "failover --rtt 0.4 --jitter ０.１ --sync 1.5 --heartbeat 33.3 --lease 250.2 --election-timeout 1000";
    expect(requestOf(...line.split(" ")).options.setting?.cluster).toMatchObject({
      conditions: { rttMs: 0.4, jitterMs: 0.1, syncMs: 1.5 },
      timing: { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 2000, heartbeatMs: 33 },
      leaseMs: 250,
    });
  });

  test.each([
    ["heartbeat --election-timeout 150,1000 --heartbeat 30,100", { heartbeatMs: 100 }, "100 is too slow"],
    ["failover --election-timeout 150,1000 --rtt 0,270", { rttMs: 270 }, "every leader steps down"],
    ["election --nodes 1,3 --loss 0,100%", { nodes: 3, loss: 1 }, "every message is lost"],
  ])("skips the one combination of the listed values in `%s` that cannot work", (line, setting, reason) => {
    const { combinations, skipped } = requestOf(...line.split(" ")).options.sweep;
    expect(combinations).toHaveLength(3);
    expect(skipped).toMatchObject([{ setting }]);
    expect(skipped[0].reason("en")).toContain(reason);
  });

  test.each([
    [["failver"], 'there is no command "failver"; did you mean failover?'],
    [["zzz"], 'there is no command "zzz"; the commands are election'],
    [["__proto__"], 'there is no command "__proto__"'],
    [["election", "commit"], "the syntax of this command is: election"],
    [["election", "--trails", "3"], "there is no option --trails; did you mean --trials?"],
    [["election", "-n", "3"], "there is no option -n"],
    [["election", "--trials"], "--trials needs a value"],
    [["election", "--trials", "--json"], "--trials needs a value"],
    [["election", "--trials", "0"], '--trials cannot be "0"; allowed: a whole number from 1'],
    [["election", "--trials", "1e3"], '--trials cannot be "1e3"'],
    [["election", "--nodes", "3,100"], "from 1 to 99"],
    [["scale", "--nodes", "1,3,5"], '--nodes cannot be "1,3,5"; allowed: whole numbers from 3'],
    [["election", "--json=yes"], "--json takes no value"],
    [["election", "--lang", "de"], '--lang cannot be "de"; allowed: en or zh'],
    [["failover", "--case", "crush"], '--case cannot be "crush"; allowed: one or more of crash'],
    [["failover", "--broker", "redis"], '--broker cannot be "redis"; allowed: embedded or nats-server'],
    [["scale", "--broker", "embedded"], "--broker has no meaning for scale"],
    [["degraded", "--trials", "5"], "--trials has no meaning for degraded"],
    [["commit", "--peers", "go"], '--peers cannot be "go"; allowed: one or more of graft, etcd, jetstream'],
    [["commit", "--peers", "etcd", "--nodes", "3,5"], "--nodes 3,5: with --peers it takes one number"],
    [["commit", "--peers", "etcd", "--value-bytes", "1,2"], "--value-bytes 1,2: with --peers it takes one number"],
    [["commit", "--peers", "etcd", "--case", "put"], "--case cannot be combined with --peers"],
    [
      ["failover", "--election-timeout", "150-300,1s-2s", "--heartbeat", "100"],
      "too slow for election timeouts from 150 ms",
    ],
    [["failover", "--election-timeout", "150-300,1s-2s", "--lease", "200"], "below the shortest election timeout"],
    [["failover", "--election-timeout", "150-300", "--rtt", "0,300"], "--rtt 300, every leader steps down"],
    [
      "failover --sites a=2,b=2,c=1 --rtt a:b=80,a:c=350,b:c=350 --election-timeout 150-300".split(" "),
      "every leader steps down after the loss of n1, n2,",
    ],
    [
      "failover --case crash --sites a=1,b=1,c=1 --rtt a:b=80,a:c=80,b:c=350 --election-timeout 150-300".split(" "),
      "every leader steps down",
    ],
    [
      "failover --election-timeout 150-300 --rtt 250 --jitter 30".split(" "),
      "--jitter 30 --rtt 250, every leader steps",
    ],
    ["failover --sites a=1,b=2 --rtt 400 --election-timeout 150-300".split(" "), "the leader steps down in a,"],
    ["quick --sites a=2,b=1 --rtt 400 --election-timeout 150-300".split(" "), "steps down after the loss of n1,"],
    [["failover", "--sites", "eu=1,us=2", "--case", "kill"], "nats-restart, pause-idle, site-loss"],
    [["failover", "--case", "site-loss"], "--case site-loss needs sites"],
    [["failover", "--sites", "eu=3,us=2", "--case", "site-loss"], "the other sites are no majority"],
    [["failover", "--sites", "eu=2,us=2", "--case", "site-loss", "--simulated"], "the other sites are no majority"],
    [["failover", "--sites", "eu=2,us=1", "--case", "crash-503"], "cannot be combined with --sites"],
    [["failover", "--sites", "eu=2,us=1", "--broker", "nats-server"], "--sites needs the embedded broker"],
    [["failover", "--sites", "eu=2,us=1", "--nodes", "3,5"], "--nodes 3,5 contradicts --sites"],
    [["failover", "--sites", "eu=3"], "at least two sites"],
    [["failover", "--sites", "eu=1,us=1"], "--sites has 2 nodes in all; allowed: 3 to 99"],
    [["failover", "--sites", "a=1,b=1,c=1", "--rtt", "a:b=1,a:c=2"], "the round trip of b:c is missing"],
    [["failover", "--rtt", "eu:us=80"], "give --sites as well"],
    [["transfer", "--sites", "eu=2,us=1"], "--sites has no meaning for transfer"],
    [["election", "--loss", "1%,100%"], "with --loss 100%, every message is lost"],
    [["failover", "--election-timeout", "150,1000", "--heartbeat", "30,400"], "--heartbeat 400 is too slow"],
    [["failover", "--election-timeout", "150,1000", "--heartbeat", "100,30", "--loss", "0,100%"], "is lost"],
    [["failover", "--election-timeout", "150,1000", "--heartbeat", "100,30", "--sync", "1,x"], '--sync cannot be "x"'],
    [["failover", "--election-timeout", "300-150"], "the minimum must be below the maximum"],
    [["failover", "--election-timeout", "soon"], "or one time: 1000 means 1000-2000"],
    [["failover", "--pause-every", "60"], "with its unit"],
    [["failover", "--rtt", "1,,2"], '--rtt cannot be "1,,2"'],
    [["failover", "--sync", "1,x"], '--sync cannot be "x"'],
    [["failover", "--rtt", "1,2,3,4,5,6", "--sync", "1,2,3,4,5,6", "--nodes", "3,4,5,6,7,8"], "216 settings"],
    [["failover", "--rtt", "1,2", "--case", "kill"], '--case cannot be "kill"'],
    [["failover", "--rtt", "1,2", "--peers", "graft"], "cannot be combined with --peers"],
    [["failover", "--simulated", "--case", "kill"], "only these can be simulated"],
    [["failover", "--simulated", "--broker", "embedded"], "--broker cannot be combined with --simulated"],
    [["quick", "--simulated"], "--simulated has no meaning for quick"],
    [["election", "--out", ""], "--out needs a value"],
  ])("refuses %j, and says what is allowed", (args, expected) => {
    expect(() => requestOf(...args)).toThrow(expected);
  });

  test("takes round trips of pairs as one network, and plain ones as a sweep over the same sites", () => {
    const optionsOf = (rtt: string) => requestOf("failover", "--sites", "a=1,b=1,c=1", "--rtt", rtt).options;
    const { nodes, sweep, setting } = optionsOf("a:b=1,c:a=3,b:c=2");
    expect([nodes, sweep]).toEqual([[3], undefined]);
    expect(setting.cluster.conditions).toMatchObject({ rttMs: 3, layout: { rttMs: { "a:b": 1, "a:c": 3, "b:c": 2 } } });
    const swept = optionsOf("20,80").sweep.combinations;
    expect(swept.map((one) => one.setting.cluster.conditions.layout.rttMs["b:c"])).toEqual([20, 80]);
  });

  test("takes a far site that only a successor would need, if no case loses a node", () => {
    const flags = "--case nats-restart --sites a=2,b=1 --rtt 1200ms";
    expect(requestOf("failover", ...flags.split(" ")).options.cases).toEqual(["nats-restart"]);
  });

  test("takes a far site that only the loss of a site would need, if no case loses one", () => {
    const flags = "--case crash --sites a=2,b=2,c=1 --rtt a:b=80,a:c=350,b:c=350 --election-timeout 150-300";
    expect(requestOf("failover", ...flags.split(" ")).options.cases).toEqual(["crash"]);
  });

  test.each([
    ["--rtt 80", false],
    ["--sites eu=2,us=1", false],
    ["--sites eu=1,us=2", true],
  ])("has site-loss among the default cases of `failover %s`: %s", (flags, isAmong) => {
    expect(requestOf("failover", ...flags.split(" ")).options.cases.includes("site-loss")).toBe(isAmong);
  });

  test("has a table of which benchmarks take which option, and the table names only benchmarks that exist", () => {
    expect(
      Object.values(OWNERS)
        .flat()
        .filter((name) => !Object.hasOwn(BENCHES, name)),
    ).toEqual([]);
  });
});

test("a command line that names no benchmark runs the benchmark `quick`", () => {
  expect(requestOf()).toEqual(requestOf("quick"));
  expect(requestOf("--trials", "2")).toEqual(requestOf("quick", "--trials", "2"));
});
