/** The figures of the deployed benchmark, in the order in which they are reported. */
import type { Better } from "../../harness/summary.ts";
import { FAN_OUT_TITLE } from "./fan-out.ts";

export interface Figure {
  readonly title: string;
  readonly unit: string;
  readonly better: Better;
}

const rate = (title: string): Figure => ({ title, unit: "/s", better: "more" });
const cost = (title: string, unit = "ms"): Figure => ({ title, unit, better: "less" });

export const FIGURES = {
  idleCpu: cost("CPU of three idle members", "% of a core"),
  idleMemory: cost("resident memory of an idle member", "MiB"),
  firstPuts: rate("256 concurrent puts of 256 B, right after the start"),
  puts: rate("256 concurrent puts of 256 B, warm"),
  webPuts: rate("256 concurrent requests to a web server, one put each"),
  gets: rate("256 concurrent gets"),
  memory: cost("resident memory of the largest member", "MiB"),
  putP50: cost("one put at a time, p50"),
  putP99: cost("one put at a time, p99"),
  lockP50: cost("one free lock at a time, p50"),
  fleetPuts: rate("puts by 64 connections"),
  fleetLocks: rate("free locks taken and released by 64 connections"),
  largePuts: rate("32 concurrent puts of 64 KiB"),
  lock: rate("hand-overs of one lock among 16 clients"),
  fanOut: cost(`${FAN_OUT_TITLE}, p50`),
  kill: cost("longest wait at kill -9, p50"),
  stop: cost("longest wait at SIGSTOP, p50"),
  term: cost("longest wait at SIGTERM, p50"),
  handOver: cost("planned hand-over of lead(), p50"),
} as const;

export type FigureName = keyof typeof FIGURES;

/** One figure of one system in one run. */
export interface Measurement {
  readonly figure: FigureName;
  /** The system's name and version. */
  readonly title: string;
  readonly value: number;
  /** The times of the calls or trials behind the figure. */
  readonly samplesMs?: readonly number[];
  readonly cpuUs?: number;
  readonly messages?: number;
}
