/** The interface of a system that is deployed as three processes and called through its own Node client. */
import type { LoadClient } from "../../../src/lab/workload/greedy/load-client.ts";
import { ServerProcess } from "../../clusters/scratch.ts";
import type { DeployedBroker } from "./broker.ts";

export const MEMBERS = 3;
/** The longest wait for a cluster to become healthy. */
export const HEALTHY_MS_MAX = 60_000;

/** A system without locks leaves `withLock` out. `get` resolves to null if the key does not exist. */
export type StoreClient = Omit<LoadClient, "withLock"> &
  Partial<Pick<LoadClient, "withLock">> & {
    /** Writes up to 128 keys in one transaction. */
    putAll?(keys: readonly string[], value: Buffer): Promise<unknown>;
  };

/** Resolves to a port that leads to `port` over the link of this member's host. */
export type Route = (member: number, port: number) => Promise<number>;

export const DIRECT: Route = async (_, port) => port;

/** Returns the program and arguments through which a member of graft-ts or etcd is started. */
export type Launcher = (member: number) => readonly string[];

export interface Deployment {
  /** The system's name and version. */
  readonly title: string;
  readonly members: Members;
  /** The broker between the members, if they need one. */
  readonly broker?: DeployedBroker;
  /** True if the client repeats a request that gets no answer. Otherwise its caller has to. */
  readonly retriesItself: boolean;
  /** Waits until all members follow one leader, and returns the leader's index. */
  leader(): Promise<number>;
  /** Resolves to the highest term that a member has reported. A system that reports none leaves this out. */
  term?(): Promise<number>;
  /** The address for `System.connect`: that of this member, if the system's clients choose one. */
  address(member: number): string;
  /** Connects a client to this member, if the system's clients choose one. */
  connect(member: number): Promise<StoreClient>;
  close(): Promise<void>;
}

export interface System {
  /** The only rows of the deployed benchmark in which the system takes part. The default is all of them. */
  readonly rows?: readonly string[];
  /** Resolves to the reason why the system cannot run here, or to null if it can. */
  absent(): Promise<string | null>;
  /**
   * Starts the servers, which keep their data in `folder`. With `route`, all traffic of a member of
   * graft-ts or etcd takes it.
   */
  deploy(folder: string, route?: Route, size?: number, launcher?: Launcher): Promise<Deployment>;
  /** Connects a client, which may run in another process than the deployment. */
  connect(address: string): Promise<StoreClient>;
}

export const serverPidsOf = ({ members, broker }: Deployment): number[] => [...members.pids, ...(broker?.pids ?? [])];

/** The processes of a cluster's members. */
export class Members {
  readonly #start: (index: number) => ServerProcess;
  readonly #processes: ServerProcess[];

  /** `commands` holds the program and arguments of each member. `onLine` receives their output. */
  constructor(commands: readonly (readonly string[])[], onLine: (index: number, line: string) => void = () => {}) {
    this.#start = (index) => {
      const [program = "", ...args] = commands[index] ?? [];
      return new ServerProcess(program, args, (line) => onLine(index, line));
    };
    this.#processes = commands.map((_, index) => this.#start(index));
  }

  get pids(): number[] {
    return this.#processes.map(({ pid }) => pid);
  }

  isAlive(index: number): boolean {
    return this.#processes[index]?.alive === true;
  }

  /** @throws Error with the member's last output, if one has exited. */
  checkAlive(): void {
    const exited = this.#processes.find(({ alive }) => !alive);
    if (exited !== undefined) throw new Error(`a member has exited: ${exited.output}`);
  }

  signal(index: number, signal: NodeJS.Signals): void {
    this.#processes[index]?.signal(signal);
  }

  /** Kills the member if it still runs, and starts it again on its data. */
  async restart(index: number): Promise<void> {
    await this.#processes[index]?.kill();
    this.#processes[index] = this.#start(index);
  }

  async close(): Promise<void> {
    await Promise.all(this.#processes.map((member) => member.close()));
  }
}
