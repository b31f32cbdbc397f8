// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/version.h"

namespace lockscope {

// CMake defines the macro for this file only, so that a new version recompiles nothing else.
QString productVersion() { return QStringLiteral(LOCKSCOPE_VERSION); }

} // namespace lockscope
