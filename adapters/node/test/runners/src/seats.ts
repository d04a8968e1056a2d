import redis from "./redis";

export interface Ticket {
  seat: number;
}

export enum Version {
  Broken = "broken",
  Fixed = "fixed",
}

export class Office {
  constructor(private readonly version: Version) {}

  async sell({ seat }: Ticket): Promise<void> {
    if (await redis.get(`seat:${seat}`)) return;
    const isFirst = await redis.setnx(`seat:${seat}`, "sold");
    if (isFirst || this.version === Version.Broken) await fetch("https://mail.invalid/tickets", { method: "POST" });
  }
}
