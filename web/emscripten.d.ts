// What imports.js can use of Emscripten's runtime and of itself.
declare function addToLibrary(members: Record<string, unknown>): void;
declare function stackSave(): number;
declare function stackRestore(pointer: number): void;
declare const wasmTable: WebAssembly.Table;
declare function UTF8ToString(pointer: number): string;
declare const GL: {
  createContext(canvas: HTMLCanvasElement, attributes: object): number;
  makeContextCurrent(context: number): boolean;
};
declare const GLctx: WebGL2RenderingContext;
declare const Module: Required<import("./site/program").ProgramOptions>;

declare const slices: { idleStack: number; waiting: (() => void)[]; port: MessagePort | null };
declare function nextSlice(): Promise<void>;

declare namespace WebAssembly {
  const promising: ((run: (argument: number) => void) => (argument: number) => Promise<void>) | undefined;
}
