# Run by cpack before it packs: where Debian differs from a plain installation.
set(share "${CPACK_TEMPORARY_DIRECTORY}/programs${CPACK_PACKAGING_INSTALL_PREFIX}/share")
execute_process(COMMAND gzip -9n "${share}/man/man1/lockstep.1" COMMAND_ERROR_IS_FATAL ANY)
file(RENAME "${share}/zsh/site-functions" "${share}/zsh/vendor-completions")
foreach(program lockstep-viz lockstep-real)
  if(EXISTS "${share}/../bin/${program}")
    file(CREATE_LINK lockstep.1.gz "${share}/man/man1/${program}.1.gz" SYMBOLIC)
  endif()
endforeach()
