import { describe, expect, test } from "vitest";
import { operationCountOf, pressures, titleOf } from "../../../bench/systems/peers/contest.ts";
import { requestOf } from "../request.ts";

const optionsOf = (...words: readonly string[]) => requestOf("commit", ...words).options;

describe("the load settings of a benchmark client", () => {
  test("by default range from 1 to 1024 outstanding requests, over 1 or 8 connections", () => {
    expect(pressures(optionsOf()).map(({ outstanding, connections }) => `${outstanding}x${connections}`)).toEqual([
      "1x1",
      "16x1",
      "128x1",
      "128x8",
      "256x1",
      "256x8",
      "1024x1",
      "1024x8",
    ]);
  });

  test("use several connections only if each gets enough outstanding requests", () => {
    const given = optionsOf("--outstanding", "1,15,64", "--connections", "1,4");
    expect(pressures(given)).toEqual([
      { outstanding: 1, connections: 1 },
      { outstanding: 15, connections: 1 },
      { outstanding: 64, connections: 1 },
      { outstanding: 64, connections: 4 },
    ]);
  });

  test("run more operations than requested if that number is too small for the concurrency, and never fewer", () => {
    expect(operationCountOf({ outstanding: 1, connections: 1 }, 500)).toBe(500);
    expect(operationCountOf({ outstanding: 1024, connections: 1 }, 500)).toBe(20_480);
    expect(operationCountOf({ outstanding: 1024, connections: 1 }, 50_000)).toBe(50_000);
  });

  test("have a title that gives the numbers of outstanding requests and connections", () => {
    expect(titleOf({ outstanding: 1, connections: 1 })).toBe("1 outstanding on 1 connection");
    expect(titleOf({ outstanding: 256, connections: 8 })).toBe("256 outstanding on 8 connections");
  });
});
