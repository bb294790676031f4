/**
 * `graft-members`: who the members of a running cluster are, and changes of them. Law: this file only connects `cli/` to the process
 * it runs in; it decides nothing.
 */

import { connectMembers } from "../../lib/client/connect.ts";
import { runMembersCommand } from "../commands/members.ts";
import { exitWith, thisProcess } from "../this-process.ts";

void runMembersCommand({
  ...thisProcess,
  connect: (target) => connectMembers({ ...target, name: "graft-members" }),
}).then(exitWith);
