// What connection.js needs to know of a wire protocol. Each character of a string stands for one byte.

export interface Request {
  bytes: string;
  /** The name of a Redis command, in capitals. */
  command?: string;
  /** What is answered in the server's place. */
  reply: string;
  /** A handshake and a goodbye touch no data. A setting is one that the client expects of the connection from then on. */
  kind: "handshake" | "goodbye" | "setting" | "data";
}

export interface Protocol {
  /** Its requests, as a warning names them. */
  name: string;
  /** Whether the requests so far have begun a transaction and not ended it. */
  readonly isInTransaction: boolean;
  /** The requests that are now complete. Unless `mayFail`, no reply is an error that can be avoided. */
  split(bytes: string, mayFail?: boolean): Request[];
  /** Whether the bytes answer the server's demand for a password. */
  isPassword(bytes: string): boolean;
  /** Sends requests that the client has had replies to. It is given what the server says, and returns what follows their replies. */
  repeat(requests: string[], toServer: (bytes: string) => void, toClient: (bytes: string) => void): Generator<void, string, string>;
}
