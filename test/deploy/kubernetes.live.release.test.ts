/** The Kubernetes example keeps its majority through an upgrade. A stub of `kubectl` stands in for the cluster. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";

const EXAMPLES = join(import.meta.dirname, "../../examples/deploy");
const MANIFEST = readFileSync(join(EXAMPLES, "kubernetes.yaml"), "utf8").replace(/^ *#.*\n/gm, "");
const PODS = ["graft-0", "graft-1", "graft-2"];

/**
 * A shell script that stands in for `kubectl`. Each outdated pod is a file in the folder `outdated`. While the pod
 * $DOWN is down, the script refuses to evict any other pod, as a disruption budget would.
 */
const KUBECTL = `#!/bin/sh
[ "$1 $2" = "--namespace billing" ] || exit 64
case "$3 $4" in
  "get poddisruptionbudget") [ -n "$BUDGET" ] && echo billing ;;
  "get statefulset") echo "2,$OBSERVED,new,3,$((3 - $(ls outdated | wc -l))),$([ -n "$DOWN" ] && echo 2 || echo 3)" ;;
  "get pods") ls outdated ;;
  "create --raw")
    pod=$(sed 's/.*"name":"\\(.*\\)".*/\\1/')
    [ "$5" = "/api/v1/namespaces/billing/pods/$pod/eviction" ] || exit 64
    [ "\${DOWN:-$pod}" = "$pod" ] || { echo "violates the budget" >&2; exit 1; }
    rm "outdated/$pod" ;;
  *) exit 64 ;;
esac
`;

function rollOut(env: Readonly<Record<string, string>>): { status: number | null; stderr: string; outdated: string[] } {
  const cwd = mkdtempSync(join(tmpdir(), "graft-rollout-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "outdated"));
  for (const pod of PODS) writeFileSync(join(cwd, "outdated", pod), "");
  // The clock advances by one second at each reading, and nothing sleeps.
  const stubs = { kubectl: KUBECTL, sleep: "#!/bin/sh\n", date: "#!/bin/sh\necho >>clock; wc -l <clock\n" };
  for (const [name, script] of Object.entries(stubs)) writeFileSync(join(cwd, name), script, { mode: 0o755 });
  const PATH = [cwd, process.env.PATH].join(delimiter);
  const { status, stderr } = spawnSync(join(EXAMPLES, "kubernetes-rollout.sh"), ["--namespace", "billing"], {
    cwd,
    env: { PATH, PATIENCE_SECONDS: "3", BUDGET: "1", OBSERVED: "2", ...env },
    encoding: "utf8",
  });
  return { status, stderr, outdated: readdirSync(join(cwd, "outdated")).sort() };
}

test("the StatefulSet restarts no pod by itself on an update, and its disruption budget allows one pod to be down", () => {
  expect(MANIFEST).toMatch(/^ {2}updateStrategy:\n {4}type: OnDelete$/m);
  expect(MANIFEST).toMatch(/kind: PodDisruptionBudget\nmetadata:\n {2}name: graft\nspec:\n {2}maxUnavailable: 1\n/);
});

test("the disruption budget lets an unready pod be evicted, even if no pod is ready", () => {
  expect(MANIFEST).toMatch(/^ {2}unhealthyPodEvictionPolicy: AlwaysAllow$/m);
});

test("the temporary folder of a pod is a volume, because its root file system is read-only", () => {
  const folder = /name: TMPDIR\s+value: (\S+)/.exec(MANIFEST)?.[1] ?? "/tmp";
  expect(MANIFEST).toContain(`mountPath: ${folder} }`);
});

test("the pods have no emptyDir, which kubectl drain refuses", () => {
  expect(MANIFEST).not.toContain("emptyDir");
});

describe.skipIf(process.platform === "win32")("kubernetes-rollout.sh", () => {
  test("replaces every pod of a healthy cluster", () => {
    expect(rollOut({})).toEqual({ status: 0, stderr: "", outdated: [] });
  });

  test("if one pod stays down, replaces no other pod, and reports that the disruption budget blocks the rollout", () => {
    expect(rollOut({ DOWN: "graft-1" })).toEqual({
      status: 1,
      stderr: "No progress for 3 s: of 3 pods, 1 are up to date and 2 are ready. violates the budget\n",
      outdated: ["graft-0", "graft-2"],
    });
  });

  test("evicts nothing if the disruption budget is missing", () => {
    expect(rollOut({ BUDGET: "" })).toMatchObject({ status: 1, outdated: PODS });
  });

  test("evicts no pod until the StatefulSet controller has seen the new pod template", () => {
    expect(rollOut({ OBSERVED: "1" })).toMatchObject({ status: 1, outdated: PODS });
  });
});
