/**
 * Backs up a running cluster to a file. Any member can supply the backup, because it first confirms with the leader
 * that its state is current. Followers are asked first, which leaves the leader to its clients. If a node fails, the
 * next one starts over: the snapshots of two nodes are never combined. A backup to a pipe therefore fails with its
 * node, once it has begun.
 */

import { constants, openSync } from "node:fs";
import { stat } from "node:fs/promises";
import { Socket } from "node:net";
import type { Writable } from "node:stream";
import { codeOf, type ErrorCode, type GraftError, isGraftError } from "../../errors.ts";
import { NamedStream, nameOf } from "../../platform/named-stream.ts";
import { abortable } from "../../platform/signals.ts";
import { explainTimeout } from "../../platform/timeouts.ts";
import { hostNowMs, sleep } from "../../platform/timers.ts";
import type { NodeId } from "../../raft/core/types.ts";
import { addresseeOf } from "../operator/addressing.ts";
import { type OperatorChannel, type OperatorOptions, openOperatorChannel } from "../operator/channel.ts";
import { chooseCluster } from "../operator/chosen-cluster.ts";
import { answersIn, type ClusterStatus, isNonMember, type MemberStatus } from "../operator/cluster-status.ts";
import type { NodeStatus } from "../operator/node-status.ts";
import { requestStatus } from "../operator/status.ts";
import { checkPath, checkProgressOptions, type ProgressOptions, withProgress } from "./arguments.ts";
import { backupFailed, backupNotWritten, nodesFailed } from "./backup-errors.ts";
import { createBackup } from "./backup-file.ts";
import { type BackupSummary, type BackupWriter, encodeBackup } from "./backup-format.ts";
import type { BackupHeader } from "./backup-header.ts";
import { type BackupInfo, backupInfo } from "./backup-info.ts";
import { type BackupContents, countingContents } from "./contents.ts";
import { Download, type DownloadOptions, RETRY_PAUSE_MS } from "./download.ts";

type Destination = string | NamedStream<Writable>;

/** Makes something of the data that a node sends. */
interface DataReader<Result> {
  /** Whether `read` may be called again after a failure, with the data of another node. */
  readonly canStartOver: boolean;
  read(header: BackupHeader, data: AsyncIterable<Uint8Array>): Promise<Result>;
}

export interface BackupOptions extends OperatorOptions, ProgressOptions {
  /**
   * How long to wait for a leader, and for a node that has gone silent. It does not limit the
   * transfer. The default is 10,000.
   */
  readonly callTimeoutMs?: number;
}

export const BACKUP_TIMEOUT_MS = 10_000;
/** A member that is down delays the start of a backup by this long. */
const STATUS_MS = 1000;
/** Another node would not avoid these errors. */
const NOT_THE_NODES: readonly ErrorCode[] = ["BACKUP_NOT_WRITTEN", "NATS_REFUSED", "NATS_UNREACHABLE", "CLIENT_CLOSED"];

/** Writes a backup. The package entry documents it, and loads this file on first use. */
export async function backup(file: Destination, options: BackupOptions): Promise<BackupInfo> {
  checkPath("file", file, "the path of the backup file");
  return overChannel(options, (channel) => backupOver(channel, file, options));
}

/** Opens the operator's channel for the time of `use`. */
export async function overChannel<Result>(
  options: BackupOptions,
  use: (channel: OperatorChannel) => Promise<Result>,
): Promise<Result> {
  checkProgressOptions(options ?? {});
  const signal = options?.signal;
  const channel = await openOperatorChannel(options, { onProgress: true, signal: true }, signal).catch(
    (error: unknown) => {
      if (signal?.aborted)
        explainTimeout(error, signal, `a backup of the cluster ${options.cluster}`, "NATS has not answered");
      throw error;
    },
  );
  try {
    return await use(channel);
  } finally {
    await channel.close();
  }
}

type Settings = Pick<BackupOptions, "callTimeoutMs" | "onProgress" | "signal">;

/** Works like `backup`, on a channel that stays open. */
export async function backupOver(channel: OperatorChannel, file: Destination, settings: Settings): Promise<BackupInfo> {
  const writer = await writerFor(file, settings.signal);
  const reader: DataReader<{ summary: BackupSummary; contents: Promise<BackupContents> }> = {
    get canStartOver() {
      return writer.canStartOver;
    },
    async read(header, data) {
      const { chunks, contents } = countingContents(data, header.hasStateMachine);
      return { summary: await writer.write(header, chunks), contents };
    },
  };
  try {
    const { summary, contents } = await readFromCluster(channel, reader, settings);
    return await backupInfo(nameOf(file), summary, contents);
  } finally {
    await writer.close();
  }
}

/** Gives `reader` the data of a backup, from the best node that can supply it. */
export async function readFromCluster<Result>(
  channel: OperatorChannel,
  reader: DataReader<Result>,
  settings: Settings,
): Promise<Result> {
  let step = "no node has answered";
  try {
    return await readFromAnyNode(channel, reader, settings, (next) => {
      step = next;
    });
  } catch (error) {
    explainTimeout(settings.signal?.reason, settings.signal, `a backup of the cluster ${channel.cluster}`, step);
    settings.signal?.throwIfAborted();
    const isRefused = isGraftError(error) && error.code === "NATS_REFUSED";
    throw isRefused ? backupFailed(channel.cluster, "notPermitted", error) : error;
  }
}

async function writerFor(file: Destination, signal: AbortSignal | undefined): Promise<BackupWriter> {
  if (typeof file !== "string") return streamWriter(file, signal);
  if ((await stat(file).catch(() => null))?.isFIFO() !== true) return createBackup(file);
  const pipe = await openNamedPipe(file, signal);
  return Object.assign(streamWriter(new NamedStream(file, pipe), signal), { close: async () => void pipe.destroy() });
}

/** Each node gets one attempt, but waiting for a leader is not an attempt. */
async function readFromAnyNode<Result>(
  channel: OperatorChannel,
  reader: DataReader<Result>,
  settings: Settings,
  onStep: (step: string) => void,
): Promise<Result> {
  const { callTimeoutMs: timeoutMs = BACKUP_TIMEOUT_MS, signal } = settings;
  const failures = new Map<NodeId, GraftError>();
  const isUntried = ({ id }: { readonly id: NodeId }): boolean => !failures.has(id);
  for (let endsAtMs = hostNowMs() + timeoutMs; ; await sleep(RETRY_PAUSE_MS)) {
    signal?.throwIfAborted();
    const status = await abortable(requestStatus(channel, STATUS_MS), signal);
    onStep(`its state is ${status.state}`);
    try {
      chooseCluster(channel, answersIn(status));
    } catch (error) {
      // The right cluster may still come back, or the stray one stop.
      if (hostNowMs() >= endsAtMs) throw error;
      continue;
    }
    for (const source of sourcesIn(status).filter(isUntried)) {
      const { id } = source;
      onStep(`${id} has not sent all of it`);
      const node = addresseeOf(source);
      try {
        return await readFromNode(reader, { ...settings, channel, clusterId: status.clusterId ?? "", node, timeoutMs });
      } catch (error) {
        if (!isGraftError(error) || NOT_THE_NODES.includes(error.code) || signal?.aborted) throw error;
        if (!reader.canStartOver) throw nodesFailed(channel.cluster, failures.set(id, error));
        if (error.code === "NOT_LEADER") continue;
        failures.set(id, error);
        endsAtMs = hostNowMs() + timeoutMs;
      }
    }
    const isWorthWaiting =
      status.state === "noAnswer" || status.nodes.some((node) => isUntried(node) && !isNonMember(node));
    if (!isWorthWaiting || hostNowMs() >= endsAtMs) throw failureOf(status, failures);
  }
}

async function readFromNode<Result>(reader: DataReader<Result>, options: DownloadOptions): Promise<Result> {
  const download = new Download(options);
  try {
    const ready = await download.open();
    const { header } = ready;
    return await reader.read(header, withProgress(download.chunks(ready), header.bytes, options));
  } finally {
    download.close();
  }
}

/** Returns the nodes to ask, best first. A node whose state differs from that of the majority is left out. */
export function sourcesIn({ nodes, alarms }: ClusterStatus): NodeStatus[] {
  const costOf = ({ id, role, problem }: MemberStatus): number => {
    if (alarms.some(({ node }) => node === id)) return 3;
    if (problem !== null) return 2;
    return role === "leader" ? 1 : 0;
  };
  const outvoted = alarms.filter(({ type, values }) => type === "diverged" && values.side === "minority");
  const members = nodes.filter(
    (each) => each.detail?.report && !isNonMember(each) && !outvoted.some(({ node }) => node === each.id),
  );
  members.sort((a, b) => costOf(a) - costOf(b) || (a.lag ?? 0) - (b.lag ?? 0));
  return members.flatMap(({ detail }) => detail ?? []);
}

function failureOf(status: ClusterStatus, failures: ReadonlyMap<NodeId, GraftError>): GraftError {
  const { cluster, state } = status;
  if (failures.size > 0) return nodesFailed(cluster, failures);
  if (state === "noCluster" || state === "noAnswer") return backupFailed(cluster, "noAnswer");
  return backupFailed(cluster, "noLeader");
}

const READER_POLL_MS = 50;

/**
 * Writes a backup to a stream or a named pipe, as fast as its reader takes it.
 *
 * The stream is left open.
 */
export function streamWriter({ name, stream }: NamedStream<Writable>, signal?: AbortSignal): BackupWriter {
  let isUntouched = true;
  const append = (bytes: Uint8Array): Promise<void> =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      isUntouched = false;
      const onAbort = (): void => reject(signal?.reason);
      signal?.addEventListener("abort", onAbort);
      stream.write(bytes, (error) => {
        signal?.removeEventListener("abort", onAbort);
        if (error) reject(backupNotWritten(name, error));
        else resolve();
      });
    });
  // The callback of `write` gets the same error.
  stream.on("error", () => undefined);
  return {
    get canStartOver() {
      return isUntouched;
    },
    write: (header, chunks) => encodeBackup(name, header, chunks, append),
    close: async () => undefined,
  };
}

/**
 * Waits until the pipe has a reader. It polls, because nothing could cancel a blocking `open`.
 * @throws GraftError BACKUP_NOT_WRITTEN, or the reason of the signal
 */
export async function openNamedPipe(path: string, signal?: AbortSignal): Promise<Socket> {
  for (; ; await sleep(READER_POLL_MS)) {
    signal?.throwIfAborted();
    try {
      return new Socket({ fd: openSync(path, constants.O_WRONLY | constants.O_NONBLOCK), readable: false });
    } catch (error) {
      if (codeOf(error) !== "ENXIO") throw backupNotWritten(path, error);
    }
  }
}
