/**
 * Five nodes in separate processes, which a test kills and restarts on their data. A node that exits without having
 * been killed is reported.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const PROGRAM = fileURLToPath(new URL("own-node.mjs", import.meta.url));
/** A node that finds no server at its start rightly fails with one of these codes, and is then started again. */
const MAY_END_WITH = ["NATS_UNREACHABLE", "NATS_LOST", "TIMED_OUT"];

export interface MachineState {
  readonly lastIndex: number;
  readonly appliedIndex: number;
  readonly hash: string;
}

type Line =
  | { readonly type: "started" }
  | { readonly type: "leads"; readonly term: number }
  | { readonly type: "stopped"; readonly code: string }
  | ({ readonly type: "state" } & MachineState);

interface Run {
  readonly child: ChildProcess;
  readonly exited: Promise<unknown>;
}

export class OwnNodes {
  readonly ids: readonly string[];
  readonly leads: { readonly node: string; readonly term: number }[] = [];
  readonly violations: string[] = [];
  readonly #folder: string;
  readonly #servers: readonly string[];
  readonly #runs = new Map<string, Run>();
  #isClosing = false;

  constructor(ids: readonly string[], folder: string, servers: readonly string[]) {
    this.ids = ids;
    this.#folder = folder;
    this.#servers = servers;
    for (const id of ids) this.start(id);
  }

  /** The leader of the newest term. */
  get leader(): string | null {
    return this.leads.reduce((a, b) => (b.term >= a.term ? b : a), { node: "", term: 0 }).node || null;
  }

  start(id: string): void {
    if (this.#runs.has(id) || this.#isClosing) return;
    const settings = { id, dataDir: join(this.#folder, id), servers: this.#servers };
    const child = fork(PROGRAM, [JSON.stringify(settings)]);
    const run = { child, exited: once(child, "exit") };
    this.#runs.set(id, run);
    child.on("message", (line: Line) => this.#handle(id, line));
    void run.exited.then(([code]) => {
      if (this.#runs.get(id) !== run) return;
      this.#runs.delete(id);
      if (code !== 1) this.violations.push(`${id} ended by itself with ${code}`);
      this.start(id);
    });
  }

  /** Sends SIGKILL, and waits for the process to exit. */
  async kill(id: string): Promise<void> {
    const run = this.#runs.get(id);
    this.#runs.delete(id);
    run?.child.kill("SIGKILL");
    await run?.exited;
  }

  /** Returns the node's state, or null if the node is not up yet. */
  async state(id: string): Promise<MachineState | null> {
    const child = this.#runs.get(id)?.child;
    if (child === undefined || !child.connected) return null;
    return new Promise((resolve) => {
      const answer = (line: Line): void => {
        if (line.type === "state") finish(line);
      };
      const finish = (state: MachineState | null): void => {
        clearTimeout(late);
        child.off("message", answer);
        resolve(state);
      };
      const late = setTimeout(finish, 2_000, null);
      child.on("message", answer);
      child.send("state", (error) => error && finish(null));
    });
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    await Promise.all(this.ids.map((id) => this.kill(id)));
  }

  #handle(node: string, line: Line): void {
    if (line.type === "leads") {
      const other = this.leads.find(({ term }) => term === line.term);
      if (other !== undefined && other.node !== node)
        this.violations.push(`${other.node} and ${node} lead term ${line.term}`);
      this.leads.push({ node, term: line.term });
    }
    if (line.type === "stopped" && !MAY_END_WITH.includes(line.code)) this.violations.push(`${node}: ${line.code}`);
  }
}
