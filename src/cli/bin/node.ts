/** The entry point of `graft-node`. */
import { main } from "../main.ts";

void main("node");
