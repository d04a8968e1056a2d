import { test } from "lockstep-adapter/test";
import { body } from "./mocked-shop";
import { vi } from "vitest";

const { price } = await vi.hoisted(async () => ({ price: () => 5 }));
vi.mock("@/mail");
vi.mock("./src/region");
vi.mock(import("@/prices"), async (importOriginal) => ({ ...(await importOriginal()), price }));
vi.mock("os", () => ({ hostname: () => "mocked" }));

test("mocks and hooks apply in each process", body);
