/** The environment in which a seed or a scenario runs: virtual time, NATS, the nodes and the checkers. */

import { type Graft, type GraftOverDeps, graftOver } from "../../../lib/client/graft.ts";
import type { Logger } from "../../../lib/platform/log.ts";
import type { Rng } from "../../rng.ts";
import { type InTransit, SimulatedBroker } from "./broker.ts";
import { Checkers, type Violation } from "./checkers.ts";
import { SimulatedCluster } from "./cluster.ts";
import { EventLoop } from "./event-loop.ts";
import type { HostLink } from "./host-link.ts";
import { LinkConditions, latencyOf } from "./link-conditions.ts";
import type { NodeSurroundings } from "./node.ts";
import { CLUSTER_NAME, SimulatedProcess } from "./process.ts";
import { Trace } from "./trace.ts";

export { CLUSTER_NAME };

const FORMING_MS_MAX = 10_000;

/** The settings of an environment: its number of nodes, its network and disks, and the options of the nodes. */
export interface Site
  extends Omit<NodeSurroundings, "loop" | "broker" | "checkers" | "trace" | "clusterName" | "onSend"> {
  readonly nodes: number;
  readonly network: string;
  readonly syncMs: readonly [min: number, max: number];
}

export class SimulatedEnvironment {
  readonly loop = new EventLoop();
  readonly rng: Rng;
  readonly checkers: Checkers;
  readonly trace: Trace;
  readonly conditions: LinkConditions;
  readonly broker: SimulatedBroker;
  readonly cluster: SimulatedCluster;
  /** The bandwidth limit of each host that has one, by the name of the host. */
  readonly hostLinks = new Map<string, HostLink>();
  /** The number of frames that have arrived. */
  deliveries = 0;
  /** Listeners that are called for each frame that arrives at the host `to`. */
  readonly onDelivery: ((to: string, bytes: Uint8Array) => void)[] = [];
  onSend: NodeSurroundings["onSend"] = () => undefined;
  protected intercept: (transit: InTransit) => boolean = () => false;
  readonly surroundings: NodeSurroundings;

  /** `onLine` receives every line of the trace. */
  constructor(site: Site, rng: Rng, onLine: ((line: string) => void) | null) {
    this.rng = rng;
    this.checkers = new Checkers(() => this.loop.nowMs, site.timing);
    this.trace = new Trace(() => this.loop.nowMs, onLine);
    this.conditions = new LinkConditions(rng.fork("weather"), latencyOf(site.network));
    const { loop, checkers, trace, conditions, hostLinks } = this;
    const onDelivery = (from: string, to: string, bytes: Uint8Array): void => {
      this.deliveries += 1;
      trace.frame(from, to, bytes);
      for (const listener of this.onDelivery) listener(to, bytes);
    };
    const intercept = (transit: InTransit): boolean => this.intercept(transit);
    this.broker = new SimulatedBroker({ loop, rng: rng.fork("broker"), conditions, hostLinks, onDelivery, intercept });
    const onSend: typeof this.onSend = (node, message) => this.onSend(node, message);
    this.surroundings = { ...site, loop, broker: this.broker, checkers, trace, clusterName: CLUSTER_NAME, onSend };
    const ids = Array.from({ length: site.nodes }, (_, at) => `n${at + 1}`);
    this.cluster = new SimulatedCluster(ids, rng.fork("nodes"), this.surroundings, site.syncMs);
    loop.afterEvent = () => this.cluster.check();
  }

  get violations(): readonly Violation[] {
    return this.checkers.violations;
  }

  /** Reports a violation, unless one has been reported already. Thousands of calls can fail in one event. */
  report(checker: string, what: string): void {
    if (this.violations.length === 0) this.checkers.report(checker, what);
  }

  /** Advances time by `forMs`, or until `isOver` returns true or a checker finds a violation. */
  async pass(forMs: number, isOver: () => boolean = () => false): Promise<void> {
    try {
      await this.loop.run(this.loop.nowMs + forMs, () => this.violations.length > 0 || isOver());
    } catch (error) {
      this.checkers.report("exception", error instanceof Error ? (error.stack ?? error.message) : String(error));
    }
  }

  /** Advances time until `forming` has settled, and reports a violation if it fails or takes longer than `forMs`. */
  async awaitFormation(forming: Promise<unknown>, forMs = FORMING_MS_MAX): Promise<void> {
    const outcomes: (string | null)[] = [];
    void forming.then(() => null, String).then((outcome) => outcomes.push(outcome));
    await this.pass(forMs, () => outcomes.length > 0);
    const [problem = "it took too long"] = outcomes;
    if (problem !== null) this.report("formation", `the cluster was not formed: ${problem}`);
  }

  sleep(forMs: number): Promise<void> {
    return new Promise((resolve) => void this.loop.after(forMs, resolve));
  }

  loggerOf(name: string): Logger {
    const log = (_: object, message: string): void => this.trace.write(`${name}: ${message}`);
    return { debug: log, info: log, warn: log, error: log };
  }

  /** Starts a client whose process is never paused or killed. `name` is its host in link rules and in `hostLinks`. */
  connect(name: string, options: Partial<GraftOverDeps> = {}): Graft {
    const { clientDeps } = new SimulatedProcess(this.broker, name, (connection) => this.rng.fork(connection));
    return graftOver({ ...clientDeps, name, logger: this.loggerOf(name), ...options });
  }
}
