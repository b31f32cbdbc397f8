// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/processname.h"

#include <QStringList>

namespace lockscope {

QString placedProcessName(const QString& place, const QString& process)
{
    const QString separator = QStringLiteral(" \u00b7 ");
    const QStringList placeNames = place.section(QStringLiteral(" ("), 0, 0).split(u'/');
    const bool repeatsHost = process.contains(separator) && placeNames.contains(process.section(separator, 0, 0));

    QStringList parts { place, repeatsHost ? process.section(separator, 1) : process };
    parts.removeAll(QString());
    return parts.join(separator);
}

} // namespace lockscope
