/** The entry point of `graft-kv`. */
import { main } from "../main.ts";

void main("kv");
