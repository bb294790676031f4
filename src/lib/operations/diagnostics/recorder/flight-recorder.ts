/**
 * Records the core's recent steps so that they can be replayed: each event, its time, and a checksum of its effects.
 *
 * Invariant: the recording is bounded and can always be replayed. Steps are kept in chunks that each start with the
 * core's state, so the oldest chunk can be dropped at any time. The last full chunk and the current chunk are always
 * kept. The total stays within `bytesMax`, unless the state alone takes more than a quarter of it and those two chunks
 * do not fit.
 *
 * A failure of the recorder does not affect the node. Recording stops, and the next dump reports the error.
 */
import { crc32 } from "node:zlib";
import { GraftError, reasonOf } from "../../../errors.ts";
import { VERSION } from "../../../platform/version.ts";
import type { Effect } from "../../../raft/core/effect.ts";
import type { Event } from "../../../raft/core/event.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import type { RecordedFailure, StepRecorder } from "../../../raft/ports/step-recorder.ts";
import { encodeRecording, hashOfState } from "./recording.ts";
import { ValueWriter } from "./value-writer.ts";

/** The share of `bytesMax` for the steps of one chunk, so about four chunks are kept. */
const CHUNK_SHARE = 0.25;

interface Chunk {
  readonly bytes: Uint8Array;
  readonly steps: number;
}

export interface RecorderOptions {
  readonly state: ServerState;
  readonly cluster: string;
  readonly bytesMax: number;
  /** Returns the milliseconds since 1970. */
  readonly wallMs: () => number;
  /** Writes the recording to `file`, or under a generated name if `file` is null, and returns the path. */
  readonly save: (recording: Uint8Array, file: string | null) => Promise<string>;
}

export class FlightRecorder implements StepRecorder {
  readonly #options: RecorderOptions;
  /** The completed chunks, oldest first. */
  readonly #full: Chunk[] = [];
  #fullBytes = 0;
  /** The number of steps in dropped chunks. */
  #dropped = 0;
  #writer = new ValueWriter();
  #effects = new ValueWriter();
  #steps = 0;
  /** The offset of the first step in the current chunk. */
  #stepsFrom = 0;
  /** True if an event has been recorded and its effects have not. */
  #owesOutcome = false;
  #failed: unknown = null;

  constructor(options: RecorderOptions) {
    this.#options = options;
    this.#guarded(() => this.#begin());
  }

  recordEvent(event: Event, nowMs: number): void {
    this.#guarded(() => {
      this.#endStep();
      if (this.#writer.length - this.#stepsFrom >= this.#options.bytesMax * CHUNK_SHARE) this.#startNextChunk();
      this.#writer.f64(nowMs);
      this.#writer.write(event);
      this.#owesOutcome = true;
      this.#steps += 1;
    });
  }

  recordEffects(effects: readonly Effect[]): void {
    this.#guarded(() => {
      this.#owesOutcome = false;
      this.#writer.u8(1);
      this.#writer.u32(checksum(this.#effects, effects));
    });
  }

  /**
   * Returns the recording in the file format of `recording.ts`.
   * @throws GraftError NOT_RECORDING if the recorder has failed.
   */
  recording(fault: RecordedFailure | null): Uint8Array {
    this.#guarded(() => this.#endStep());
    const { state, cluster, wallMs } = this.#options;
    const node = state.self.id;
    if (this.#failed !== null)
      throw new GraftError("NOT_RECORDING", `${node} keeps no recording: ${reasonOf(this.#failed)}`, { node });
    const chunks = [...this.#full.map(({ bytes }) => bytes), this.#writer.bytes()];
    const steps = this.#full.reduce((sum, chunk) => sum + chunk.steps, this.#steps);
    const firstStep = this.#dropped + 1;
    const stateHash = hashOfState(state);
    const kept = { firstStep, steps, chunks: chunks.length, stateHash };
    const writtenAtMs = Math.floor(wallMs());
    return encodeRecording({ version: VERSION, cluster, node, writtenAtMs, fault, ...kept }, chunks);
  }

  async dump(fault: RecordedFailure | null, file: string | null): Promise<string> {
    return this.#options.save(this.recording(fault), file);
  }

  /** The total size of all chunks, including the current one. */
  get bytes(): number {
    return this.#fullBytes + this.#writer.length;
  }

  #begin(): void {
    this.#writer = new ValueWriter();
    this.#effects = new ValueWriter();
    this.#writer.writeGraph(this.#options.state);
    this.#stepsFrom = this.#writer.length;
    this.#steps = 0;
  }

  #startNextChunk(): void {
    const bytes = Buffer.from(this.#writer.bytes());
    this.#full.push({ bytes, steps: this.#steps });
    this.#fullBytes += bytes.length;
    this.#begin();
    const { bytesMax } = this.#options;
    while (this.#full.length > 1 && this.bytes + bytesMax * CHUNK_SHARE > bytesMax) {
      const oldest = this.#full.shift();
      this.#fullBytes -= oldest?.bytes.length ?? 0;
      this.#dropped += oldest?.steps ?? 0;
    }
  }

  #endStep(): void {
    if (!this.#owesOutcome) return;
    this.#owesOutcome = false;
    this.#writer.u8(0);
  }

  #guarded(work: () => void): void {
    if (this.#failed !== null) return;
    try {
      work();
    } catch (error) {
      this.#failed = error;
    }
  }
}

/**
 * `writer` must have written only effects since the chunk began, so that recording and replay number texts and shapes
 * alike.
 */
export function checksum(writer: ValueWriter, effects: readonly Effect[]): number {
  writer.rewind();
  writer.write(effects);
  return crc32(writer.bytes());
}
