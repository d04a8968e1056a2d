// CMake precompiles headers only for a target that has a source: see test_headers in tests/CMakeLists.txt.
