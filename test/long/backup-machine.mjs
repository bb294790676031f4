/**
 * A state machine of backup-cost.alone.release.test.ts. A command adds as many blocks of one MiB as its first byte
 * says.
 */
const BLOCK_BYTES = 2 ** 20;

export function createStateMachine() {
  let blocks = [];
  return {
    apply([count], index) {
      for (let added = 0; added < count; added++) blocks.push(Buffer.alloc(BLOCK_BYTES, index % 255));
      return new Uint8Array();
    },
    query: () => new Uint8Array(),
    snapshot: () => [...blocks],
    async restore(chunks) {
      const restored = [];
      for await (const chunk of chunks) restored.push(Buffer.from(chunk));
      blocks = restored;
    },
  };
}
