// A coroutine reads a freed frame, after a pool would have handed that out again. AddressSanitizer must report it.
#include <coroutine>

#include "sim/kernel/task.hpp"

namespace {

lockstep::Task<void> publish_local(const int** where) {
  const int local = 1;
  *where = &local;
  co_await std::suspend_always();
}

lockstep::Task<void> copy_value(const int* from, int* to) {
  *to = *from;
  co_return;
}

}  // namespace

int main() {
  const int* freed = nullptr;
  const int* alive = nullptr;
  publish_local(&freed).start();
  lockstep::Task<void> successor = publish_local(&alive);
  successor.start();
  int value = 0;
  copy_value(freed, &value).start();
  return value;
}
