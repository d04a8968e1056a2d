# All that ./lockstep needs to run, view and test, from conda-forge: for Linux without apt or without root.
# See docs/installing.md.
name: lockstep
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx
  - binutils
  - cmake
  - ninja
  - pkg-config
  - cli11
  - fmt
  - libboost-devel
  - libzip
  - nlohmann_json
  - zlib
  # The viewer
  - imgui
  - glfw
  - libgl-devel
  - mesalib
  - font-ttf-dejavu
  - font-ttf-roboto
  # The tests
  - catch2
  - greenlet
  - libegl-devel
  - pytest
  - redis-py
  - xdotool
  - xorg-xvfb-server
