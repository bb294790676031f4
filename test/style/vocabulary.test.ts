/** Keeps private terms out of file names and identifiers, where Raft, etcd and NATS have a standard one. */
import { expect, test } from "vitest";
import { bareCode, isGenerated, type Source, sourcesUnder } from "./sources.ts";

const STANDARD_TERMS: Readonly<Record<string, string>> = {
  calendar: "wall clock",
  desk: "a name for what the object tracks",
  dice: "rng",
  door: "listener",
  heir: "successor",
  intake: "admission",
  keeper: "manager",
  law: "invariant",
  mailroom: "message interceptor",
  seeker: "candidate",
  stranger: "non-member",
  testimony: "observation",
  trouble: "fault",
  warden: "monitor",
  weather: "link conditions",
  witness: "recorder",
};

/** Released types, JSON fields and fault kinds, which must keep their names. */
const RELEASED = ["ClockTrouble", "DiskTrouble", "LinkWeather", "bornWitnesses", "law", "testimony", "weather"];

/** This file names the terms. */
const EXEMPT = /^test\/style\/vocabulary\.test\.ts$/;

const PRIVATE_TERM = new RegExp(`^(${Object.keys(STANDARD_TERMS).join("|")})(e?s)?$`);

function problemsOf({ path, text }: Source): string[] {
  const code = bareCode(text).replace(/`(?:\\.|[^`\\])*`/g, "");
  const identifiers = [...new Set(code.match(/\w+/g))].filter((name) => !RELEASED.includes(name));
  return [path, ...identifiers].flatMap((name) =>
    (name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? []).flatMap((word) => {
      const [, term] = PRIVATE_TERM.exec(word.toLowerCase()) ?? [];
      return term === undefined ? [] : [`${path}: in ${name}, replace "${term}" with ${STANDARD_TERMS[term]}`];
    }),
  );
}

test("no file name or identifier uses a private term", () => {
  const sources = sourcesUnder("src", "workers", "bench", "test");
  expect(sources.filter((one) => !isGenerated(one) && !EXEMPT.test(one.path)).flatMap(problemsOf)).toEqual([]);
});

test("a term is found as a word of a name, but not inside a word, a string or a comment", () => {
  const text = 'const theirs = nextHeirs(DOOR_MS, "desk"); // warden';
  expect(problemsOf({ path: "src/dice.ts", text })).toEqual([
    'src/dice.ts: in src/dice.ts, replace "dice" with rng',
    'src/dice.ts: in nextHeirs, replace "heir" with successor',
    'src/dice.ts: in DOOR_MS, replace "door" with listener',
  ]);
});
