// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/datasize.h"

#include <QCoreApplication>
#include <QLocale>

namespace lockscope {

QString dataSizeText(qint64 bytes)
{
    constexpr qint64 kilobyte = 1000;
    if (bytes >= 0 && bytes < kilobyte)
        return QCoreApplication::translate("lockscope::DataSize", "%n bytes", nullptr, int(bytes));
    return QLocale::c().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat);
}

} // namespace lockscope
