const { randomUUID } = require("node:crypto");
const { setTimeout: sleep } = require("node:timers/promises");
const { simulate } = require("graft-ts/lab");

require("./tests.cjs")(test.concurrent, simulate, sleep, randomUUID);
