import { test } from "lockstep-adapter/test";
import { body } from "./mocked-shop";
import { jest } from "@jest/globals";

jest.mock("@/mail").mock("./src/region");
jest.mock("@/prices", () => ({ ...jest.requireActual<object>("@/prices"), price: () => 5 }));
jest.mock("node:os", () => ({ ...jest.requireActual<object>("node:os"), hostname: () => "mocked" }));
jest.mock("node:child_process");

test("mocks and hooks apply in each process", body);
