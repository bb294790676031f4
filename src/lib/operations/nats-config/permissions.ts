/** The subjects that each kind of NATS user needs. `nats/subjects.ts` says what travels on them. */

/** The subjects to which a user may publish and subscribe, as a NATS server takes them. */
export interface NatsPermissions {
  readonly publish: readonly string[];
  readonly subscribe: readonly string[];
}

/** A node publishes only in its own name, and receives only the frames that are meant for it. */
export function nodePermissions(cluster: string, id: string): NatsPermissions {
  const root = `graft.${cluster}`;
  const requests = (base: string): string[] => [
    ...["propose", "read"].flatMap((verb) => [`${base}.${verb}`, `${base}.${verb}.${id}`]),
    `${base}.who`,
  ];
  return {
    publish: [
      `${root}.from.${id}.>`,
      `${root}.form.${id}`,
      `${root}.events.${id}`,
      `graft-alive.${cluster}.*`,
      "_INBOX.>",
      `graft-operator.${cluster}.>`,
      `graft-ns.${cluster}.>`,
      // The server gives a request from another account a reply subject with this prefix.
      "_R_.>",
    ],
    subscribe: [
      `${root}.from.*.all`,
      `${root}.from.*.to.${id}`,
      `${root}.from.${id}.>`,
      `graft-alive.${cluster}.${id}`,
      `${root}.form.*`,
      ...requests(root),
      ...requests(`${root}.ns.*`),
      `${root}.operator.*`,
      `${root}.operator.*.${id}`,
      `${root}.members`,
      `${root}.events.*`,
      "graft.disconnect",
      "$SRV.>",
      "_INBOX.>",
    ],
  };
}

export function clientPermissions(cluster: string, namespace: string, readOnly: boolean): NatsPermissions {
  const requests = (base: string): string[] => [
    ...(readOnly ? ["read"] : ["propose", "read"]).flatMap((verb) => [`${base}.${verb}`, `${base}.${verb}.*`]),
    `${base}.who`,
  ];
  const events = `graft.${cluster}.events.*`;
  if (namespace === "default")
    return { publish: [...requests(`graft.${cluster}`), "$SRV.>"], subscribe: ["_INBOX.>", events] };
  return {
    publish: requests(`graft.${cluster}.ns.${namespace}`),
    subscribe: [`graft-ns.${cluster}.${namespace}.>`, events],
  };
}

/** A backup holds all data, so no other user may subscribe to the operator's replies. */
export const operatorPermissions = (cluster: string): NatsPermissions => ({
  publish: [`graft.${cluster}.operator.>`, `graft.${cluster}.members`, "$SRV.>"],
  subscribe: [`graft-operator.${cluster}.>`, "_INBOX.>", `graft.${cluster}.events.*`],
});
