// What the program asks of the browser. web/imports.js has the other side.
#pragma once

#include <cstdint>

extern "C" {

/// Calls `entry(task)` later, with `stack_top` as its stack pointer.
void browser_start_task(void (*entry)(void*), void* task, void* stack_top);
/// Returns after the browser has handled its events, or at once if it cannot suspend WebAssembly.
void browser_suspend_task();

/// Makes a WebGL 2 context of the canvas the current one.
bool browser_open_canvas();
void browser_clear_canvas(std::uint8_t red, std::uint8_t green, std::uint8_t blue);

void browser_copy(const char* text);
/// Offers a file of the page's file system as a download.
void browser_download(const char* path);
/// How far the worker has come: the runs of a grade, or the configurations of `choose`.
void browser_report_runs(double runs);
}
