// CMake precompiles headers only for a target that has a source: lockstep_headers, test_headers.
