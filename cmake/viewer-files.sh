#!/bin/sh
# Usage: cmake/viewer-files.sh FONTS NOTICES
#
# Fills these two folders with what a download needs beside the viewer: its fonts, and the notices of those and of Dear ImGui.
set -eu
mkdir -p "$1"
for font in opentype/inter/Inter-Regular.otf opentype/inter/Inter-SemiBold.otf \
  truetype/jetbrains-mono/JetBrainsMono-Regular.ttf truetype/dejavu/DejaVuSans.ttf; do
  cp "/usr/share/fonts/$font" "$1"
done
"$(dirname "$0")/notices.sh" "$2" libimgui-dev libstb-dev fonts-inter fonts-jetbrains-mono fonts-dejavu-core
