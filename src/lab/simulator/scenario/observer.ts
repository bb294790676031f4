/**
 * The interface through which a replay watches a simulated scenario. An observer never changes the run or its trace.
 */
import type { Message } from "../../../lib/raft/core/message.ts";
import type { ScenarioFault } from "../../faults/fault.ts";
import type { ScenarioAnswer, ScenarioRequest } from "../../scenario/backend.ts";
import type { InstanceObserver } from "../environment/instance.ts";

export interface ScenarioObserver extends InstanceObserver {
  /** Called before the first node starts. `nowMs` returns the virtual time. */
  begin(nowMs: () => number): void;
  /** Called just before the fault is injected. */
  fault(fault: ScenarioFault<string>, forMs: number | null): void;
  /** Called just before the request is sent. The function that it returns receives the answer. */
  request(request: ScenarioRequest): (answer: ScenarioAnswer) => void;
  /** Called when a message for the process `to` is held, and again when it is delivered or dropped. */
  hold(message: Message, to: string, isHeld: boolean): void;
}
