/** English messages of `graft kv watch`, `graft kv import` and `graft kv put --ttl`. */
export const KV_EN = {
  "help.watch": "print the keys that begin with PREFIX, and then each change",
  "help.import": "write the keys that list --json, etcdctl or consul exported; - is standard input",
  "help.ttl": "make put write a key that is deleted after this time (or GRAFT_KV_TTL)",
  "help.after": "make watch resume from a cursor that watch --json printed",
  "help.duration": "stop watch after this time (default: on Ctrl-C)",
  "help.partial": "make import accept a list from which lines were removed",
  "help.leased": "make import leave out the keys that have a lease in etcd, or keep them for ever",
  "allowed.leased": "skip or keep",
  "allowed.ttl": "a time from 1ms to 87600h, as in 30s or 24h",
  "allowed.after": "a cursor that watch --json printed",
  "example.ttl": "write a key that lasts five minutes",
  "example.watch": "follow the changes of a prefix",
  "example.export": "save all keys",
  "example.import": "write them again",

  checking: "checking",
  measuring: "checking the space",
  progress: "importing",
  imported: "keys imported: {count}",
  leasedSkipped: "keys left out because they have a lease in etcd: {count}",
  flagsDropped:
    "warning: the store has no place for Consul's flags, so {count} {count|key loses its|keys lose their} flags.",
  looksEncoded:
    "warning: all keys and values look like base64, but are imported as they are written. To have etcd's export decoded, keep its field mod_revision.",
  largeValueFile: "the value in {file} is larger than the limit of {bytesMax} bytes; nothing was changed.",
  incomplete:
    "only {count} of {total} {total|key|keys} {count|is|are} known to be written; run the import again to complete it.",

  badFile: "{file}, line {line}: {problem}. Nothing was imported.",
  notUnicode: "the text is not in UTF-8 or UTF-16; save the file as UTF-8",
  gzipTruncated: "the gzipped file is cut off",
  gzipDamaged: "the gzipped file is damaged",
  largeFile: "the file is larger than the limit of {gibMax} GiB; split it",
  manyKeys: "the file has more keys than the limit of {keysMax}; split it",
  largeObject: "this object does not end within the limit of {charactersMax} characters",
  empty: "the file holds no keys and no list",
  notAnObject: "this is not a complete JSON object, as list --json writes them: {text}",
  openArray: "the file ends inside an array, so it was cut off",
  wrongType: "the type is {type}, but only item, get and list can be imported",
  wrongCount:
    "the list had {count} {count|key|keys}, but the file has {found}; add --partial if you changed the list on purpose",
  noCount:
    "the last line of the list is missing, so the file may be cut off; add --partial if you changed the list on purpose",
  unknownField: 'the field "{field}" is unknown; this kind of object may have {known}',
  repeatedField: "this object has the same field twice",
  keysOnly: "no key from etcd has a value, as after --keys-only; add --partial to write empty values",
  leased:
    "the key {key} has a lease in etcd, and the file does not say when it ends; add --leased skip to leave such keys out, or --leased keep to keep them for ever",
  badEtcdKey: 'the field "key" of etcd must be the base64 of 1 to {bytesMax} bytes in UTF-8',
  badBase64Value: 'the key {key} has the fields of etcd or Consul, so it needs "value" with base64',
  badTtl: '"ttlMs" of the key {key} is {ttlMs}, but must be a whole number from 1 to {msMax}',
  badKey: 'the field "key" must be a string of 1 to {bytesMax} bytes in UTF-8',
  badValue: 'the key {key} needs either "value" with a string or "valueBase64" with base64',
  largeValue: "the value of {key} has {bytes} {bytes|byte|bytes}, but the limit is {bytesMax}",
  twoValues: "the key {key} has another value or TTL on line {earlier}",
} as const;
