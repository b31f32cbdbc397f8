// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/recordingplace.h"

#include "base/platform/hostsystem.h"
#include "deployment/markfile.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace lockscope {

QString standardRecording(const QList<ConnectionSpec>& specs)
{
    constexpr qsizetype longestName = 80;
    QString name = MarkFile::serverName(specs);
    if (specs.first().topology == Topology::Sandbox)
        name = QStringLiteral("sandbox");
    if (specs.first().database != 0)
        name += QStringLiteral("-db%1").arg(specs.first().database);
    // Two addresses must not share a file because they look alike as its name.
    static const QRegularExpression unfit(QStringLiteral("[^A-Za-z0-9._-]+"));
    QString file = QString(name).replace(unfit, QStringLiteral("_"));
    if (file.size() > longestName || QString(name).replace(QLatin1Char(':'), QLatin1Char('_')) != file)
        file = file.left(longestName) + QLatin1Char('-')
            + QString::fromLatin1(QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).toHex().left(8));
    return dataFolder() + QStringLiteral("/recordings/%1.lockrec").arg(file);
}

} // namespace lockscope
