// An application that connects and starts a timer when it is imported.
import { createClient } from "redis-6";

export const redis = await createClient({ url: process.env.REDIS_URL }).connect();
export const greeting = await redis.get("greeting");
export const heartbeat = setInterval(() => redis.incr("beats"), 1000);
