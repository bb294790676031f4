/** The entry point of `graft-members`. */
import { main } from "../main.ts";

void main("members");
