/** Which node `graft status` asks about the clients, and what it makes of a node that cannot answer. */
import { expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { requestClientFindings } from "../../../../src/lib/operations/operator/client-findings.ts";
import { judged, statusOf } from "./statuses.ts";

test.each([
  ["is of the previous release", "INVALID_REQUEST", {}],
  ["does not answer in time", "TIMED_OUT", { areClientsUnknown: true }],
] as const)("the leader is asked even if it lags, and the status does not fail if it %s", async (_, code, expected) => {
  const asked: string[] = [];
  const request = async (_verb: string, { id }: { id: string }): Promise<never> => {
    asked.push(id);
    throw new GraftError(code, "");
  };
  const status = judged([statusOf("n1", { appliedIndex: 8 }), statusOf("n2"), statusOf("n3")]);
  expect(await requestClientFindings({ request } as never, status, 1000)).toEqual(expected);
  expect(asked).toEqual(["n1"]);
});
