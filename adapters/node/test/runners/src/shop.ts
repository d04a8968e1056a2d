import { hostname } from "node:os";
import { send } from "./mail";
import { price, tax } from "./prices";
import { region } from "./region";

export const order = () => send(`${price() + tax} ${region} ${hostname()}`);
