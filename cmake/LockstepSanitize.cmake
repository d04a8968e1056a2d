# AddressSanitizer and UndefinedBehaviorSanitizer for everything. tests/sanitized has them for some parts of any build.
option(LOCKSTEP_SANITIZE "AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
set(sanitizing -fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-omit-frame-pointer)

if(LOCKSTEP_SANITIZE)
  add_compile_options(${sanitizing})
  add_link_options(${sanitizing})
endif()
