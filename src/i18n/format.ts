/** Formats durations, sizes and times for people, with no more precision than is useful. */
import type { Language } from "./language.ts";

/**
 * Formats a duration, such as `12 ms`, `3.4 s`, `5 m 06 s` or `2 h 03 m`. Give the language for a duration in a
 * sentence: Chinese uses the symbols ms and s too, but writes minutes and hours out.
 */
export function formatSpan(spanMs: number, language: Language = "en"): string {
  if (spanMs < 999.5) return `${Math.round(spanMs)} ms`;
  if (spanMs < 59_950) return `${(spanMs / 1000).toFixed(1)} s`;
  const seconds = Math.round(spanMs / 1000);
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) {
    if (language === "en") return `${minutes} m ${twoDigits(seconds % 60)} s`;
    return seconds % 60 === 0 ? `${minutes} 分钟` : `${minutes} 分 ${seconds % 60} 秒`;
  }
  const hours = Math.floor(minutes / 60);
  if (language === "en") return `${hours} h ${twoDigits(minutes % 60)} m`;
  return minutes % 60 === 0 ? `${hours} 小时` : `${hours} 小时 ${minutes % 60} 分钟`;
}

/**
 * Formats a time in ISO 8601 with the offset of a zone, such as `2027-01-31T03:00:00.000+08:00`. An
 * unknown zone counts as UTC.
 */
export function formatInZone(time: Date | number, timeZone = "UTC"): string {
  const inUtc = new Date(time).toISOString();
  try {
    if (lastZone?.name !== timeZone)
      lastZone = { name: timeZone, offsets: new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" }) };
    const [offset = "Z"] = /[+-]\d\d:\d\d$/.exec(lastZone.offsets.format(time)) ?? [];
    const aheadMs = -Date.parse(`1970-01-01T00:00${offset}`);
    return aheadMs === 0 ? inUtc : new Date(Number(time) + aheadMs).toISOString().replace("Z", offset);
  } catch {
    return inUtc;
  }
}

/** A formatter is slow to create. */
let lastZone: { readonly name: string; readonly offsets: Intl.DateTimeFormat } | undefined;

const twoDigits = (value: number): string => String(value).padStart(2, "0");

export const SIZE_UNITS: readonly (readonly [name: string, size: number])[] = [
  ["TiB", 2 ** 40],
  ["GiB", 2 ** 30],
  ["MiB", 2 ** 20],
  ["KiB", 2 ** 10],
  ["B", 1],
];

/** Rounds to one decimal, as in `1.5GiB`. */
export function formatSize(bytes: number): string {
  const [name = "B", size = 1] = SIZE_UNITS.find(([, size]) => bytes >= size) ?? [];
  return `${Number((bytes / size).toFixed(1))}${name}`;
}

/** Formats a size in at most five columns, such as `512`, `3.4K`, `256K` or `17G`. K means 1024. */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let unit = "";
  for (const larger of ["K", "M", "G", "T"]) {
    if (value < 999.5) break;
    value /= 1024;
    unit = larger;
  }
  return `${unit === "" || value >= 99.95 ? Math.round(value) : value.toFixed(1)}${unit}`;
}

/** Formats the time since the process started, in seconds. The width stays the same for more than two hours. */
export const formatMoment = (atMs: number): string => (atMs / 1000).toFixed(3).padStart(8);

/** Formats a wall-clock time in the local time zone, such as `2026-12-21 16:11:47.007`. */
export function formatTime(wallMs: number): string {
  const offsetMs = new Date(wallMs).getTimezoneOffset() * 60_000;
  return new Date(wallMs - offsetMs).toISOString().slice(0, 23).replace("T", " ");
}

/** The same with the offset of that zone, such as `2026-12-21 16:11:47.007+08:00`. */
export function formatTimeWithZone(wallMs: number): string {
  const minutes = -new Date(wallMs).getTimezoneOffset();
  const hoursAndMinutes = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return `${formatTime(wallMs)}${minutes < 0 ? "-" : "+"}${hoursAndMinutes}`;
}
