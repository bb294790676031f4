/** The tests that send raw bytes to one kind of server, and compare its answers. */
import { describe, expect, onTestFinished, test } from "vitest";
import { SEED } from "../support/seed.ts";
import { CONNECT, RawClient, withoutSubjectOf503 } from "./raw-client.ts";
import { randomOf } from "./rng.ts";
import type { ServerKind } from "./servers.ts";
import { TRANSCRIPTS, type Transcript } from "./transcripts.ts";

/** Splits `input` at random offsets into at most 12 packets. */
function inPackets(input: string, random: (bound: number) => number): string[] {
  const cuts = Array.from({ length: random(12) }, () => random(input.length)).sort((a, b) => a - b);
  return [0, ...cuts].map((from, i) => input.slice(from, cuts[i] ?? input.length)).filter((packet) => packet !== "");
}

/**
 * Replays the packets on a new server. A server publishes a client's disconnect event some time after the socket has
 * closed, so on a shared one the event could become part of the next transcript's answer.
 */
async function replay(kind: ServerKind, transcript: Transcript, packets: readonly string[]): Promise<string> {
  const server = await kind.start();
  try {
    const client = await RawClient.connect(server.port);
    for (const packet of packets) client.send(packet);
    if (transcript.hangsUp) await client.untilClosed();
    else await client.until((output) => output.length >= transcript.answer.length && output.endsWith("PONG\r\n"));
    await client.end();
    return withoutSubjectOf503(client.output);
  } finally {
    await server.close();
  }
}

/**
 * Whether nats-server's own answer to a transcript depends on the packet boundaries. It does in three cases. The last
 * message before a disconnect is lost if more input is on its way. An invalid subject is reported twice if its payload
 * comes in a later packet. A carriage return between two arguments can become part of an argument.
 */
const dependsOnPackets = ({ input, answer, hangsUp }: Transcript): boolean =>
  hangsUp === true || answer.includes("Invalid Publish Subject") || input.includes("\r ");

export function describeTranscripts(kind: ServerKind): void {
  describe.skipIf(kind.missing)(kind.name, () => {
    async function start() {
      const server = await kind.start();
      onTestFinished(() => server.close());
      return server;
    }

    const silent = (transcript: Transcript) => transcript.hasOwnWording === true && !kind.embedded;

    for (const transcript of TRANSCRIPTS) {
      test(transcript.name, async () => {
        const answer = silent(transcript) ? "" : transcript.answer;
        expect(await replay(kind, transcript, [transcript.input])).toBe(answer);
      });
    }

    test("the server gives the same responses when a client's input arrives one byte at a time", async () => {
      const transcript = TRANSCRIPTS.find(({ name }) => name === "headers are handed on together with a reply subject");
      if (transcript === undefined) throw new Error("no such transcript");
      expect(await replay(kind, transcript, [...transcript.input])).toBe(transcript.answer);
    });

    test("the server gives the same responses however a client's input is split into packets", async () => {
      const random = randomOf(SEED);
      const short = TRANSCRIPTS.filter(
        (each) => each.input.length < 2000 && (kind.embedded || !dependsOnPackets(each)),
      );
      for (const transcript of short) {
        const answer = silent(transcript) ? "" : transcript.answer;
        const received = await replay(kind, transcript, inPackets(transcript.input, random));
        expect(received, `seed ${SEED}: ${transcript.name}`).toBe(answer);
      }
    });

    test("many messages in one packet are all delivered", async () => {
      const server = await start();
      const client = await RawClient.connect(server.port);
      const answer = await client.exchange(`${CONNECT}SUB a 1\r\n${"PUB a 3\r\nabc\r\n".repeat(5000)}`);
      expect(answer).toBe("MSG a 1 3\r\nabc\r\n".repeat(5000));
      await client.end();
    });

    test("a message of the largest size arrives whole", async () => {
      const server = await start();
      const client = await RawClient.connect(server.port);
      const payload = "0123456789abcdef".repeat(65_536);
      const answer = await client.exchange(`${CONNECT}SUB a 1\r\nSUB a 2\r\nPUB a 1048576\r\n${payload}\r\n`);
      const expected = [1, 2].map((sid) => `MSG a ${sid} 1048576\r\n${payload}\r\n`);
      expect([expected.join(""), expected.reverse().join("")]).toContain(answer);
      await client.end();
    });

    test("a client without header support receives the message without its headers", async () => {
      const server = await start();
      const reader = await RawClient.connect(server.port);
      const writer = await RawClient.connect(server.port);
      await reader.exchange('CONNECT {"verbose":false,"headers":false}\r\nSUB a 1\r\n');
      await writer.exchange(`${CONNECT}HPUB a 12 14\r\nNATS/1.0\r\n\r\nhi\r\n`);
      await reader.until((output) => output.endsWith("hi\r\n"));
      expect(reader.output).toBe("PONG\r\nMSG a 1 2\r\nhi\r\n");
      await Promise.all([reader.end(), writer.end()]);
    });

    test("clients get different client ids and the same server id", async () => {
      const server = await start();
      const one = await RawClient.connect(server.port);
      const two = await RawClient.connect(server.port);
      expect(one.info.server_id).toBe(two.info.server_id);
      expect(one.info.client_id).not.toBe(two.info.client_id);
      expect(one.info).toMatchObject({ proto: 1, headers: true, max_payload: 1_048_576, client_ip: "127.0.0.1" });
      expect(one.info).toMatchObject({ port: server.port, host: "127.0.0.1" });
      await Promise.all([one.end(), two.end()]);
    });

    test("a client's subscriptions end when it disconnects", async () => {
      const server = await start();
      const gone = await RawClient.connect(server.port);
      const requester = await RawClient.connect(server.port);
      await requester.exchange(`${CONNECT}SUB graft.disconnect 1\r\nSUB r 2\r\n`);
      await gone.exchange(`${CONNECT}SUB x 1\r\n`);
      await gone.end();
      await requester.untilDisconnectOf(gone);
      expect(withoutSubjectOf503(await requester.exchange("PUB x r 1\r\nx\r\n"))).toBe(
        "HMSG r 2 16 16\r\nNATS/1.0 503\r\n\r\n\r\n",
      );
      await requester.end();
    });
  });
}
