#!/usr/bin/env node
/** The entry point of `npm run simulate`. */
import { main } from "../main.ts";

void main("simulate");
