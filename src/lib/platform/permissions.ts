/**
 * The modes of new folders and files. Logs, snapshots, backups and recordings hold the application's data unencrypted,
 * so only their owner may read them. A folder or file that exists keeps its mode, which its owner may have chosen.
 */
export const PRIVATE_FOLDER = 0o700;
export const PRIVATE_FILE = 0o600;
