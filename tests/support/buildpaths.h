// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

// Absolute paths of this checkout; callable from any thread. Only buildpaths.cpp is compiled with them, so that the
// compiler cache can share every other object file between checkouts.

/// The top folder of the sources, followed by `suffix`, which is empty or starts with a slash.
[[nodiscard]] QString sourceDir(const char* suffix = "");
/// The top folder of the build, followed by `suffix`, which is empty or starts with a slash.
[[nodiscard]] QString buildDir(const char* suffix = "");

/// The built lockscope-cli.
[[nodiscard]] QString cliPath();
/// The built lockscope. The file exists only if LOCKSCOPE_HAS_GUI is defined.
[[nodiscard]] QString guiPath();

} // namespace lockscope
