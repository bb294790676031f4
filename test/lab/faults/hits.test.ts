/** Tests what the faults of a link count, and what `hold` keeps back, on one node's connection without a cluster. */
import { inspect } from "node:util";
import { expect, test } from "vitest";
import { FaultList } from "../../../src/lab/cluster/faults/fault-list.ts";
import { FaultyLink } from "../../../src/lab/faults/faulty-link.ts";
import { addTo, HELD_BYTES_MAX } from "../../../src/lab/faults/hits.ts";
import { planFor } from "../../../src/lab/faults/node-plan.ts";
import { fromAll, fromTo, subscriptionToAll } from "../../../src/lib/nats/subjects.ts";
import { MemoryNats } from "../../support/memory-nats.ts";

const HEARTBEAT = 0;
const VOTE = 1;
/** The first byte of a frame is its type, and the second its number. */
const CODEC = {
  decode: ([type]) => ({ ok: true, frame: { message: { body: { type: ["heartbeat", "voteRequest"][type] } } } }),
};

const aimed = (type, kind, from = "n1") => ({ type, filter: { kind, from, to: "n2" } });
const ALL = { from: null, to: null };

/** The connection of n2, under the faults of a list. `draws` are the random numbers that it gets in turn. */
function rig(draws = [0]) {
  const nats = new MemoryNats({ afterInput: (turn) => turn() });
  let drawn = 0;
  const deps = { clusterName: "graft", nodeId: "n2", codec: () => CODEC, random: () => draws[drawn++ % draws.length] };
  const link = new FaultyLink({ ...deps, connect: async () => nats.connect() }, nats.connect());
  const received = [];
  link.subscribe(subscriptionToAll("graft"), ({ bytes }) => received.push(bytes[1]), Function.prototype);
  const dropped = [];
  const list = new FaultList({ onListed: () => undefined, onUnlisted: (_, __, count) => dropped.push(count) });
  const apply = () => {
    const faults = list.all.map(({ fault }) => fault);
    const counters = list.all.map((active) => list.counterOf(active));
    link.setFaults(planFor("n2", faults, counters));
  };
  const sender = nats.connect();
  return {
    link,
    list,
    received,
    dropped,
    send(type, number, bytes = 2) {
      const frame = new Uint8Array(bytes);
      frame.set([type, number]);
      sender.publish(fromAll("graft", "n1"), frame);
    },
    begin(fault) {
      const active = list.add(fault, null, () => null);
      apply();
      return active;
    },
    end(...faults) {
      list.remove(faults);
      apply();
    },
  };
}

test("a hold keeps back one kind of message from one node, counts it, and delivers it in order at its end", () => {
  const { begin, end, send, received } = rig();
  const hold = begin(aimed("hold", "RequestVote"));
  const ofOtherNode = begin(aimed("hold", "RequestVote", "n3"));
  for (const [number, type] of [VOTE, HEARTBEAT, VOTE].entries()) send(type, number);
  expect([received, hold.hits, ofOtherNode.hits]).toEqual([[1], 2, 0]);
  end(hold);
  send(VOTE, 3);
  expect([received, hold.hits]).toEqual([[1, 0, 2, 3], 2]);
});

test("a message that two holds match counts for both, and waits until both have ended", () => {
  const { begin, end, send, received } = rig();
  const ofVotes = begin(aimed("hold", "RequestVote"));
  const ofAll = begin(aimed("hold", null));
  send(VOTE, 0);
  send(HEARTBEAT, 1);
  end(ofAll);
  expect([received, ofVotes.hits, ofAll.hits]).toEqual([[1], 1, 2]);
  end(ofVotes);
  expect(received).toEqual([1, 0]);
});

test("beyond its limit a hold drops further messages and counts them, and a later hold has room again", () => {
  const { begin, end, send, received, dropped } = rig();
  const bytes = HELD_BYTES_MAX / 128;
  for (const _ of [1, 2]) {
    const hold = begin(aimed("hold", "RequestVote"));
    for (let number = 0; number < 130; number++) send(VOTE, number, bytes);
    end(hold);
    expect(received.splice(0)).toEqual(Array.from({ length: 127 }, (_, number) => number));
    expect([hold.hits, dropped.pop()]).toEqual([130, 3]);
  }
});

test("a held message is lost with the receiver's connection, and waits for a clog that outlasts the hold", () => {
  const { begin, end, send, received } = rig();
  const first = begin(aimed("hold", "RequestVote"));
  send(VOTE, 0);
  const clog = begin({ type: "clog", nodes: ["n2"] });
  end(first);
  expect(received).toEqual([]);
  end(clog);
  const second = begin(aimed("hold", "RequestVote"));
  send(VOTE, 1);
  begin({ type: "disconnect", nodes: ["n2"] });
  end(second);
  expect(received).toEqual([0]);
});

test.each([
  [aimed("block", "RequestVote"), 2],
  [aimed("block", "TimeoutNow"), 0],
  [{ type: "isolate", nodes: ["n1"] }, 4],
  [{ type: "partition", sides: [["n1"], ["n2", "n3"]] }, 4],
  [{ type: "cut", links: [ALL, ALL] }, 4],
  [{ type: "link", links: [ALL], weather: { type: "drop", chance: 0.3 } }, 1],
  [{ type: "link", links: [ALL], weather: { type: "duplicate", chance: 0.6 } }, 2],
  [{ type: "link", links: [ALL], weather: { type: "corrupt", chance: 0 } }, 0],
  [{ type: "link", links: [ALL, ALL], weather: { type: "delay", minMs: 0, maxMs: 0 } }, 4],
  [{ type: "pause", nodes: ["n1"] }, null],
])("of two votes and two heartbeats, the fault %j counts %s", (fault, hits) => {
  const { begin, send } = rig([0.2, 0.5, 0.7, 0.9]);
  const active = begin(fault);
  for (const type of [VOTE, HEARTBEAT, VOTE, HEARTBEAT]) send(type, 0);
  expect(active.hits).toBe(hits);
});

test("a message that a cut stops at its sender counts for the cut, and one that is lost counts for no hold", () => {
  const { begin, link, send } = rig();
  const hold = begin(aimed("hold", null));
  const cut = begin({ type: "cut", links: [ALL] });
  link.publish(fromTo("graft", "n2", "n1"), Uint8Array.of(VOTE, 0));
  send(VOTE, 1);
  expect([cut.hits, hold.hits]).toEqual([2, 0]);
});

test("an entry shows its hits when it is printed, and keeps them although a thread counts after the end", () => {
  const { begin, end, list } = rig();
  const block = begin(aimed("block", "RequestVote"));
  const counter = list.counterOf(block);
  addTo(counter, "hits", 7);
  end(block);
  addTo(counter, "hits");
  expect([inspect(block), JSON.stringify(block)]).toEqual([
    expect.stringContaining("hits: 7"),
    expect.stringContaining('"hits":7'),
  ]);
});
