/** A fault that the cluster cannot have is refused with its reason, and not as if a setting had a wrong value. */
import { expect, test } from "vitest";
import { failureMessage } from "../../../src/i18n/error-message.ts";
import { refuseOthersBroker, refuseUnsignedCorruption } from "../../../src/lab/cluster/faults/check-fault.ts";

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
