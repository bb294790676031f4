/** Summarizes, by function, the profiles that `node --cpu-prof` writes for the threads of a process. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

interface Profile {
  readonly nodes: readonly {
    readonly id: number;
    readonly callFrame: { readonly functionName: string; readonly url: string; readonly lineNumber: number };
  }[];
  readonly samples: readonly number[];
  /** The unit is microseconds. */
  readonly timeDeltas: readonly number[];
}

/** Returns the names of the profiles in `folder`, which need not exist. */
export const profilesIn = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith(".cpuprofile")) : [];

/**
 * Returns one line for each of the `count` functions with the most self time over all threads, excluding idle time. The
 * profiles in `before` come from earlier runs and are ignored.
 */
export function topOfProfiles(folder: string, before: readonly string[], count: number): string[] {
  const selfUs = new Map<string, number>();
  let busyUs = 0;
  for (const name of profilesIn(folder).filter((file) => !before.includes(file))) {
    const { nodes, samples, timeDeltas } = JSON.parse(readFileSync(join(folder, name), "utf8")) as Profile;
    const names = new Map(nodes.map(({ id, callFrame }) => [id, nameOf(callFrame)]));
    for (const [place, id] of samples.entries()) {
      const name = names.get(id) ?? "";
      const tookUs = timeDeltas[place] ?? 0;
      if (name === "(idle)") continue;
      selfUs.set(name, (selfUs.get(name) ?? 0) + tookUs);
      busyUs += tookUs;
    }
  }
  const share = (us: number): string => `${((100 * us) / busyUs).toFixed(1).padStart(5)} %`;
  return [...selfUs]
    .sort(([, a], [, b]) => b - a)
    .slice(0, count)
    .map(([name, us]) => `${share(us)}  ${(us / 1000).toFixed(0).padStart(7)} ms  ${name}`);
}

function nameOf({ functionName, url, lineNumber }: Profile["nodes"][number]["callFrame"]): string {
  const name = functionName || "(anonymous)";
  return url === "" ? name : `${name} ${url.split("/").slice(-2).join("/")}:${lineNumber + 1}`;
}
