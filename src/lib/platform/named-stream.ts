/** A stream that a command passes in place of a path, such as the standard input. Messages call it by its name. */
export class NamedStream<Stream> {
  readonly name: string;
  readonly stream: Stream;

  constructor(name: string, stream: Stream) {
    this.name = name;
    this.stream = stream;
  }
}

export const nameOf = (file: string | NamedStream<unknown>): string => (typeof file === "string" ? file : file.name);
