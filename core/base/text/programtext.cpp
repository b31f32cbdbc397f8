// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/programtext.h"

#include <QCoreApplication>

namespace lockscope {

bool isWindowProgram()
{
    const QCoreApplication* program = QCoreApplication::instance();
    return program && program->inherits("QApplication");
}

QString textForProgram(const QString& inCommandLine, const QString& inWindow)
{
    return isWindowProgram() ? inWindow : inCommandLine;
}

} // namespace lockscope
