/** A fault that the cluster cannot have is refused with its reason, and not as if a setting had a wrong value. */
import { expect, test } from "vitest";
import { failureMessage } from "../../../src/i18n/error-message.ts";
import { refuseOthersBroker, refuseUnsignedCorruption } from "../../../src/lab/cluster/faults/check-fault.ts";
import { shortageOf } from "../../../src/lab/cluster/faults/quorum.ts";
import { breaksQuorum } from "../../../src/lab/cluster/faults/quorum-error.ts";

function refusal(refuse: () => void) {
  try {
    refuse();
  } catch (error) {
    return error;
  }
}

const brokerRefusal = refusal(() => refuseOthersBroker({ type: "broker", downMs: 0 }));
const corruptionRefusal = refusal(() =>
  refuseUnsignedCorruption({ type: "link", links: [], weather: { type: "corrupt", chance: 0.2 } }),
);

test("the refusal of a broker fault says that the cluster has not started the server", () => {
  expect(brokerRefusal).toMatchObject({
    code: "INVALID_OPTION",
    message: expect.stringMatching(/^The cluster cannot .* server that it has not started.* without the option nats/),
    values: { option: "broker" },
  });
});

test("the refusal of a corrupting link says that the cluster has no key", () => {
  expect(corruptionRefusal).toMatchObject({
    code: "INVALID_OPTION",
    message: expect.stringMatching(/^Without a cluster key.* clusterKeyFile/),
    values: { option: "corrupt" },
  });
});

test("the commands give the same reasons in both languages, with their own flags", () => {
  expect(failureMessage("en", brokerRefusal)).toMatch(/has not started\. Leave out --nats/);
  expect(failureMessage("zh", brokerRefusal)).toMatch(/不是集群启动的.*--nats/);
  expect(failureMessage("en", corruptionRefusal)).toMatch(/^without a cluster key.*--cluster-key-file/);
  expect(failureMessage("zh", corruptionRefusal)).toMatch(/^没有集群密钥.*--cluster-key-file/);
});

const ISOLATE = { type: "isolate", nodes: ["n1"] } as const;

test("the refusal of an isolation does not count the isolated node as the one that is left", () => {
  const shortage = shortageOf({ nodes: ["n1", "n2", "n3"], running: ["n1", "n3"], faults: [ISOLATE] });
  expect(shortage && breaksQuorum(ISOLATE, shortage)).toMatchObject({
    code: "FAULT_BREAKS_QUORUM",
    message: "isolate n1 would leave no two nodes working together, where 2 are needed: refused unless forced",
    values: { fault: "isolate n1", left: "n3", needed: 2 },
  });
});

test.each([
  [{ together: [] }, "no node working", "没有节点能工作"],
  [{ together: ["n3"] }, "no two nodes working together", "任何两个节点都无法协同工作"],
  [{ together: ["n2", "n3"] }, "n2, n3 as the largest group that works together", "最大一组节点是 n2, n3"],
  [{ together: ["n3"], isOfCopies: true }, "1 intact copy of the log", "日志副本只剩 1 份"],
])("a fault that would leave %j is refused with that reason, in both languages", (shortage, english, chinese) => {
  const error = breaksQuorum(ISOLATE, { ...shortage, needed: 3 });
  expect(error.message).toContain(`would leave ${english}, `);
  expect(failureMessage("en", error)).toContain(`would leave ${english}, but 3 nodes are needed`);
  expect(failureMessage("zh", error)).toContain(chinese);
});
