import { expect, test } from "vitest";
import { endpointOf } from "../../../src/lib/nats/diagnosis.ts";

test.each([
  ["nats://h:4223", "h", 4223],
  ["nats://h", "h", 4222],
  ["tls://h", "h", 4222],
  ["nats://h:80", "h", 80],
  ["tls://h:443", "h", 443],
  ["tls://[::1]:80", "::1", 80],
  ["nats://bücher.example:80", "xn--bcher-kva.example", 80],
])("endpointOf parses the server URL %s into host %s and port %i", (server, host, port) =>
  expect(endpointOf(server)).toEqual({ host, port }),
);
