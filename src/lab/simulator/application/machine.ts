/** Runs a user's typed state machine on the nodes, and compares their states and results after each command. */
import { crc32 } from "node:zlib";
import type { MachineDefinition } from "../../../lib/store/machine/definition.ts";
import { REPLAYED_AFTER_MS } from "../../../lib/store/machine/later-date.ts";
import { TypedMachine } from "../../../lib/store/machine/typed-machine.ts";
import type { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";

export function installComparedMachine(definition: MachineDefinition, record: RunRecord): void {
  const { scope, host } = new ReplicaProcess("stateMachine", record);
  const outcomes = new Map<number, number>();

  /** Runs the user's code on the virtual clock. What it throws there would stop a node. */
  function guarded<T>(work: () => T, laterMs = 0): T {
    host.setWall(laterMs);
    try {
      return scope.runInAsyncScope(work);
    } catch (cause) {
      record.fail("error", "stateMachine", { cause });
      throw cause;
    } finally {
      host.setWall(-laterMs);
    }
  }

  class ComparedMachine extends TypedMachine {
    override apply(command: Uint8Array, index = 0): Uint8Array {
      const first = outcomes.get(index);
      const result = guarded(() => super.apply(command), first === undefined ? 0 : REPLAYED_AFTER_MS);
      const outcome = crc32(JSON.stringify(this.state), crc32(result));
      outcomes.set(index, outcome);
      if (first === undefined || first === outcome) return result;
      const call = this.nameOf(command);
      record.fail("diverges", "stateMachine", { detail: "name" in call ? call.name : "initial" });
      return result;
    }

    override query(query: Uint8Array): Uint8Array {
      return scope.runInAsyncScope(() => super.query(query));
    }
  }

  for (const [at, node] of record.environment.cluster.nodes.entries())
    node.createStateMachine = () => guarded(() => new ComparedMachine(definition), at * REPLAYED_AFTER_MS);
}
