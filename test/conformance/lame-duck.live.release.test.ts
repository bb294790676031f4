/**
 * Tests against real servers in lame duck mode. The grace period is longer than a test may take, so the server itself
 * disconnects no client.
 */
import { describe, expect, onTestFinished, test } from "vitest";
import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { connectNats } from "../../src/lib/nats/connection.ts";
import { nobodysAddress } from "../support/live-cluster.ts";
import { REAL_SERVERS } from "./servers.ts";

describe.each(REAL_SERVERS)("with the NATS server $name", ({ missing, executable }) => {
  async function serve(port = 0): Promise<NatsServer> {
    const configuration = 'lame_duck_grace_period: "90s"\nlame_duck_duration: "120s"\n';
    const server = await startNatsServer({ port, configuration, executable: executable ?? "" });
    onTestFinished(() => {
      server.kill();
      return server.close();
    });
    return server;
  }

  test.skipIf(missing || process.platform === "win32")(
    "a client leaves a server in lame duck mode as soon as another server is available",
    async () => {
      const first = await serve();
      const later = await nobodysAddress();
      const link = await connectNats({ servers: [first.url, later], name: "n1" });
      onTestFinished(() => link.close());
      const reasons: string[] = [];
      const up = new Promise<void>((resolve) => link.watch({ onDown: (why) => reasons.push(why), onUp: resolve }));
      process.kill(first.pid, "SIGUSR2");
      await serve(Number(new URL(later).port));
      await up;
      await link.flush();
      expect(reasons).toEqual([expect.stringContaining("lame duck mode")]);
    },
  );
});
