/**
 * One turn of the neighbours benchmark: a fresh cluster, a bystander and one greedy client. This process deploys the
 * cluster, carries its links and is the bystander.
 */
import { Bystander, type Harm } from "../../../src/lab/workload/greedy/bystander.ts";
import type { GreedyKind } from "../../../src/lab/workload/greedy/greedy-client.ts";
import { times } from "../../../src/lab/workload/greedy/load-client.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import { runJob, serveJob } from "../../clusters/job-process.ts";
import { Scratch } from "../../clusters/scratch.ts";
import { pause } from "../../clusters/waits.ts";
import { measureCalls } from "../deployed/calls.ts";
import { type Deployment, DIRECT, MEMBERS } from "../deployed/system.ts";
import { SYSTEMS, type SystemName } from "../deployed/turn.ts";
import {
  connectLoad,
  GREEDY_PROCESS,
  type GreedyCounts,
  type GreedyJob,
  type GreedyMessage,
} from "./greedy-process.ts";
import { SharedLink } from "./shared-link.ts";

export const NEIGHBOURS_TURN = "neighbours-turn";

export interface NeighboursJob extends Pick<GreedyJob, "released" | "seconds"> {
  readonly system: SystemName;
  /** Null leaves the bystander alone. */
  readonly kind: GreedyKind | null;
  /** The bandwidth of each member's link, or null for plain loopback. */
  readonly bytesPerSecond: number | null;
}

export interface NeighboursResult {
  /** The system's name and version. */
  readonly title: string;
  /** These two cover the whole turn, from before the greedy client connects until after it has gone. */
  readonly newTerms: number;
  readonly harms: readonly Harm[];
  /** The durations of the bystander's puts that began in the measured time. */
  readonly putsMs: readonly number[];
  readonly measuredMs: number;
  /** What the busiest direction of any link carried in that time. */
  readonly linkBytes: number;
  readonly greedy: GreedyCounts | null;
}

const BYSTANDER_INTERVAL_MS = 10;
/** Puts and gets before the turn let V8 compile the common paths. */
const WARM_UP = { callers: 16, ms: 1_000 };
/** The bystander goes on for this long after the greedy client, whose last messages may still be queued. */
const AFTERMATH_MS = 500;

export const serveNeighboursTurn = (job: NeighboursJob): Promise<never> =>
  serveJob<NeighboursResult>(async (send) => {
    const { system, bytesPerSecond } = job;
    const links = bytesPerSecond === null ? [] : times(MEMBERS, () => new SharedLink(bytesPerSecond));
    const route = (member: number, port: number) => links[member]?.route(port) ?? DIRECT(member, port);
    const deployment = await SYSTEMS[system].deploy(new Scratch().path, route);
    send(await measure(job, deployment, links));
    await deployment.close();
  });

async function measure(
  job: NeighboursJob,
  deployment: Deployment,
  links: readonly SharedLink[],
): Promise<NeighboursResult> {
  const { system, kind, released, seconds } = job;
  const address = deployment.address(await deployment.leader());
  const client = await connectLoad(system, address);
  await measureCalls([], WARM_UP, (number) =>
    number % 2 ? client.get("warm") : client.put("warm", new Uint8Array(8)),
  );
  const harms: Harm[] = [];
  const puts: { readonly startedMs: number; readonly tookMs: number }[] = [];
  const bystander = new Bystander({
    client,
    clock: realClock,
    prefix: "bystander/",
    intervalMs: BYSTANDER_INTERVAL_MS,
    onHarm: (harm) => harms.push(harm),
    onPut: (tookMs) => puts.push({ startedMs: performance.now() - tookMs, tookMs }),
  });
  const termOf = async (): Promise<number> => (await deployment.term?.()) ?? 0;
  const termBefore = await termOf();
  await bystander.start();
  const mark = () => ({ atMs: performance.now(), carried: links.flatMap(({ carriedBytes }) => carriedBytes) });
  let from = mark();
  let to = mark();
  let greedy: GreedyCounts | null = null;
  if (kind === null) to = await pause(1000 * seconds).then(mark);
  else {
    const greedyJob: GreedyJob = { system, address, released, kind, seconds };
    await runJob<GreedyMessage>(GREEDY_PROCESS, greedyJob, new AbortController().signal, (message) => {
      if (message.type === "measuring") from = mark();
      else {
        to = mark();
        greedy = message;
      }
    });
  }
  await pause(AFTERMATH_MS);
  await bystander.stop();
  await client.close();
  await deployment.leader();
  return {
    title: deployment.title,
    newTerms: (await termOf()) - termBefore,
    harms,
    putsMs: puts.filter(({ startedMs }) => startedMs >= from.atMs && startedMs < to.atMs).map(({ tookMs }) => tookMs),
    measuredMs: to.atMs - from.atMs,
    linkBytes: Math.max(0, ...to.carried.map((bytes, at) => bytes - (from.carried[at] ?? 0))),
    greedy,
  };
}
