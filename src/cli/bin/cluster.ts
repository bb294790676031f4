/** The entry point of `graft-cluster`. */
import { main } from "../main.ts";

void main("cluster");
