/** Runs a user's typed state machine on the nodes, with the virtual clock and randomness of the application. */

import type { MachineDefinition } from "../../../lib/service/typed-machine/definition.ts";
import type { OutcomeRun } from "../../../lib/service/typed-machine/outcomes.ts";
import { TypedMachine } from "../../../lib/service/typed-machine/typed-machine.ts";
import type { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";

export function installMachine(definition: MachineDefinition, record: RunRecord): void {
  const { scope } = new ReplicaProcess("stateMachine", record);

  class ScopedMachine extends TypedMachine {
    override beginRun(): OutcomeRun {
      const run = super.beginRun();
      return {
        run: (command) => scope.runInAsyncScope(() => run.run(command)),
        rejectAsSlow: (reason) => run.rejectAsSlow(reason),
        fits: (outcome) => run.fits(outcome),
        append: (outcome, term) => run.append(outcome, term),
      };
    }

    override query(query: Uint8Array): Uint8Array {
      return scope.runInAsyncScope(() => super.query(query));
    }
  }

  /** What `initial` throws would keep a node from starting. */
  function create(): TypedMachine {
    try {
      return scope.runInAsyncScope(() => new ScopedMachine(definition));
    } catch (cause) {
      record.fail("error", "stateMachine", { cause });
      throw cause;
    }
  }

  for (const node of record.environment.cluster.nodes) node.createStateMachine = create;
}
