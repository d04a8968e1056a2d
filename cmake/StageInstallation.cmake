# Run by cmake --install. Fills STAGING with what is not installed as it lies in SOURCE: the pages, adapted to an
# installation, among the other data; and the completions and the manual page that PROGRAM prints.
cmake_policy(VERSION 4.4)

# The page names the installed program, and keeps only the text of a link to a file that is not installed.
function(lockstep_adapt_page page)
  file(READ "${STAGING}/data/${page}" text)
  cmake_path(GET page PARENT_PATH folder)
  if(NOT page MATCHES "^(docs/installing|CONTRIBUTING)\\.md$")  # which are about the clone
    string(REGEX REPLACE "\\./lockstep (test|web|windows)" "././lockstep \\1" text "${text}")  # only the script has these
    string(REGEX REPLACE "\\./lockstep ([a-z-])" "lockstep \\1" text "${text}")
  endif()
  set(adapted "")
  while(text MATCHES "\\[([^][]*)\\]\\(([^():# ]+)(#[^() ]*)?\\)")
    set(link "${CMAKE_MATCH_0}")
    set(replacement "${link}")
    if(EXISTS "${SOURCE}/${folder}/${CMAKE_MATCH_2}" AND NOT EXISTS "${STAGING}/data/${folder}/${CMAKE_MATCH_2}")
      set(replacement "${CMAKE_MATCH_1}")
    endif()
    string(FIND "${text}" "${link}" start)
    string(SUBSTRING "${text}" 0 ${start} before)
    string(APPEND adapted "${before}${replacement}")
    string(LENGTH "${before}${link}" end)
    string(SUBSTRING "${text}" ${end} -1 text)
  endwhile()
  file(WRITE "${STAGING}/data/${page}" "${adapted}${text}")
endfunction()

set(generated "node_modules|__pycache__|build|dist|venv|[^/]*\\.(egg-info|wasm)")
set(hidden "\\.[^n/][^/]*")  # the examples need their .npmrc
file(REMOVE_RECURSE "${STAGING}")
foreach(name README.md CONTRIBUTING.md adapters assignments courses docs examples experiments scenarios)
  if(EXISTS "${SOURCE}/${name}")
    file(COPY "${SOURCE}/${name}" DESTINATION "${STAGING}/data" REGEX "/(${generated}|${hidden})$" EXCLUDE)
  endif()
endforeach()
# The manual links to these pages beside the code, for formats and exact rules.
foreach(layer sim algorithms lab viz extras)
  file(GLOB_RECURSE pages RELATIVE "${SOURCE}" "${SOURCE}/${layer}/README.md")
  foreach(page IN LISTS pages)
    cmake_path(GET page PARENT_PATH folder)
    file(COPY "${SOURCE}/${page}" DESTINATION "${STAGING}/data/${folder}")
  endforeach()
endforeach()
execute_process(COMMAND chmod -R u=rwX,go=rX "${STAGING}/data" COMMAND_ERROR_IS_FATAL ANY)  # whatever the clone's umask
file(GLOB_RECURSE pages RELATIVE "${STAGING}/data" "${STAGING}/data/*.md")
foreach(page IN LISTS pages)
  lockstep_adapt_page("${page}")
endforeach()

if(NOT PROGRAM)
  return()  # it is for another system
endif()
foreach(what bash zsh man)
  execute_process(COMMAND "${PROGRAM}" generate ${what} OUTPUT_FILE "${STAGING}/${what}" COMMAND_ERROR_IS_FATAL ANY)
endforeach()
