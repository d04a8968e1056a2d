// The messages of adapters/lock-protocol.md and extras/application/README.md.

interface ClientEvent {
  client: number;
  monotonic_us: number;
  wall_us: number;
}

export type Start = ClientEvent & {
  event: "start";
  name: string;
  seed: number;
  ttl_ms: number;
  nodes: { host: string; port: number }[];
  role?: "setup" | "process" | "check";
  group?: number;
  restarts?: number;
  inspect?: boolean;
  stacks?: boolean;
};

export type Call = { call: number } & (
  | { event: "acquire"; lock: string; shared?: boolean }
  | { event: "release" | "extend"; lease: number }
);

export interface Recorded {
  event: "recorded";
  call: number;
  number: number;
  value?: string;
  failed?: boolean;
}

export interface Records {
  event: "records";
  call: number;
  values: string[];
  processes: string[];
  times_us: number[];
}

export type RecorderRequest =
  | { do: "record"; recorder: string; value: string; text: string; key?: string; first?: boolean }
  | { do: "read"; recorder: string; log: boolean; earlier?: boolean };

export type Event =
  | { event: "reset" }
  | Start
  | (ClientEvent & (Call | Recorded | Records))
  | (ClientEvent & { event: "stuck" | "explored" })
  | (ClientEvent & { event: "resume" }) // the adapter's own: see application/hooks/recording.js
  | (ClientEvent & { event: "check"; seed: number })
  | (ClientEvent & { event: "timer" })
  | (ClientEvent & { event: "connected" | "closed"; socket: number })
  | (ClientEvent & { event: "data"; socket: number; bytes: string });

export interface Result {
  outcome: "yes" | "no" | "unknown";
  valid_until_us?: number | "forever";
  fencing_token?: number;
}

export type Report =
  | ({ do: "return"; call: number } & Result)
  | { do: "renewed"; lease: number; valid_until_us?: number | "forever" }
  | { do: "lost"; lease: number };

export type Action =
  | { do: "connect"; socket: number; host: string; service?: "postgres" }
  | { do: "write"; socket: number; bytes: string; at?: string; stack?: string[] }
  | { do: "close"; socket: number }
  | Report
  | (RecorderRequest & { call: number; at: string })
  | { do: "response"; call: number; text: string; details: string }
  | { do: "explore" | "exit" }
  | { do: "assertion"; at: string; values: string; reads: boolean }
  | { do: "fail"; message: string; at: string; traceback: string }
  | { do: "crash"; reason: string };

export interface Answer {
  actions?: Action[];
  wake_us?: number;
  wake_at?: string;
  key_prefix?: string;
  terms?: Record<string, number | boolean | undefined>;
  error?: string;
}
