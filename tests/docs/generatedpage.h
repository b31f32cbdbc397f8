// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFile>
#include <QTest>

namespace lockscope {

/// The first lines of a page in docs/reference. `source` says where to change its content.
[[nodiscard]] inline QString generatedPageHead(const char* title, const char* source)
{
    return QStringLiteral("# %1\n\n*`scripts/update-docs.sh` generates this page from %2.*\n")
        .arg(QString::fromLatin1(title), QString::fromLatin1(source));
}

/// Fails the test unless the file has this text. With `$LOCKSCOPE_UPDATE_DOCS`, it writes the text instead.
inline void verifyGeneratedPage(const QString& path, const QString& text)
{
    QFile file(path);
    const QString stored = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    file.close();
    if (stored == text)
        return;
    if (qEnvironmentVariableIsSet("LOCKSCOPE_UPDATE_DOCS")) {
        QVERIFY2(file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) > 0, qPrintable(path));
        return;
    }
    const QStringList has = stored.split(u'\n');
    const QStringList wanted = text.split(u'\n');
    qsizetype line = 0;
    while (line < has.size() && line < wanted.size() && has[line] == wanted[line])
        ++line;
    QFAIL(qPrintable(QStringLiteral("%1:%2 is stale; run scripts/update-docs.sh\n- %3\n+ %4")
                         .arg(path, QString::number(line + 1), has.value(line), wanted.value(line))));
}

} // namespace lockscope
