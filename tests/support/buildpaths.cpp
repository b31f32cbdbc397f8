// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"

namespace lockscope {

QString sourceDir(const char* suffix) { return QStringLiteral(LOCKSCOPE_SOURCE_DIR) + QString::fromUtf8(suffix); }

QString buildDir(const char* suffix) { return QStringLiteral(LOCKSCOPE_BINARY_DIR) + QString::fromUtf8(suffix); }

QString cliPath() { return QStringLiteral(LOCKSCOPE_CLI); }

QString guiPath() { return QStringLiteral(LOCKSCOPE_GUI_PROGRAM); }

} // namespace lockscope
