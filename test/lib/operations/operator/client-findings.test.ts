/** Which node `graft status` asks about the clients, and what it makes of a node that cannot answer. */
import { expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { requestClientFindings } from "../../../../src/lib/operations/operator/client-findings.ts";
import { judged, statusOf } from "./statuses.ts";

test("the leader is asked even if it lags, and the status does not fail if it does not answer in time", async () => {
  const asked: string[] = [];
  const request = async (_verb: string, { id }: { id: string }): Promise<never> => {
    asked.push(id);
    throw new GraftError("TIMED_OUT", "");
  };
  const status = judged([statusOf("n1", { appliedIndex: 8 }), statusOf("n2"), statusOf("n3")]);
  expect(await requestClientFindings({ request } as never, status, 1000)).toEqual({ areClientsUnknown: true });
  expect(asked).toEqual(["n1"]);
});
