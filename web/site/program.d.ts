/** The compiled viewer, as Emscripten exports it. The functions are those of viz/web/exports.cpp. */
export interface Program {
  _page_start(scale: number, isDark: boolean): number;
  _page_frame(width: number, height: number, seconds: number): number;
  _page_pointer(x: number, y: number): void;
  _page_button(button: number, isDown: boolean): void;
  _page_wheel(x: number, y: number): void;
  _page_key(key: number, isDown: boolean, ctrl: boolean, shift: boolean, alt: boolean): void;
  /** For the functions that take or return text. */
  ccall(name: TextFunction, result: "string", types: ("string" | "number")[], values: (string | number)[]): string;
  ccall(name: TextFunction, result: null, types: "string"[], values: string[]): void;
  FS: {
    mkdir(path: string): void;
    chdir(path: string): void;
    readFile(path: string): Uint8Array<ArrayBuffer>;
    writeFile(path: string, bytes: Uint8Array): void;
  };
}

type TextFunction =
  | "page_text"
  | "page_clipboard"
  | "page_open_fragment"
  | "page_open_file"
  | "page_perform"
  | "page_status"
  | "page_control"
  | "page_digest";

export interface ProgramOptions {
  canvas: HTMLCanvasElement;
  onCopy(text: string): void;
  onSaved(path: string): void;
}

export interface Status {
  busy: boolean;
  typing: boolean;
  notice: string;
  problems?: string;
  name?: string;
  title?: string;
  verdict?: string;
  digest?: string;
  cursor?: number;
  unsaved?: boolean;
}
