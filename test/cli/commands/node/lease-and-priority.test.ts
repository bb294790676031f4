import { expect, test } from "vitest";
import { NODE_COMMAND } from "../../../../src/cli/commands/node/command.ts";

const parse = (line: string) => NODE_COMMAND.parse(`--data d ${line}`.split(" "), {});

test.each([
  ["--lease 0.6s --election-timeout 900-1800 --priority 5", { leaseMs: 600, priority: 5 }],
  ["--lease 0", { leaseMs: 0 }],
])("graft node accepts the valid lease and priority flags %s", (line, raft) => {
  expect(parse(line)).toMatchObject({ settings: { raft } });
});

test.each([
  ["--lease 500", { type: "badValue", option: "lease", value: "500" }],
  ["--priority 1.5", { type: "badValue", option: "priority", value: "1.5" }],
  ["--protocol graft --lease 100", { type: "needsRaft", option: "lease" }],
])("graft node refuses the invalid lease or priority flags %s", (line, problem) => {
  expect(parse(line)).toMatchObject({ problem });
});
