// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStandardPaths>
#include <QTest>

/// Skips the test, or the row, and names the program if it is not installed. `program`: a name or an absolute path.
#define SKIP_WITHOUT(program)                                                                                          \
    do {                                                                                                               \
        if (const QString neededProgram = (program); QStandardPaths::findExecutable(neededProgram).isEmpty())          \
            QSKIP(qPrintable(QString(neededProgram + QStringLiteral(" is not installed"))));                           \
    } while (false)

namespace lockscope {

/// The Python that has the lock libraries: the distribution's, unless $LOCKSCOPE_TEST_PYTHON names another. The first
/// python3 on the PATH may belong to a virtual environment.
inline QString testPython()
{
    return qEnvironmentVariable("LOCKSCOPE_TEST_PYTHON", QStringLiteral("/usr/bin/python3"));
}

} // namespace lockscope
