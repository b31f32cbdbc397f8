// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/factsheet.h"

#include "base/lookup.h"

#include <algorithm>

namespace lockscope {

const FactSheet* findFactSheet(const QList<FactSheet>& sheets, qint32 database, const QByteArray& key)
{
    return findWhere(sheets, [&](const FactSheet& sheet) { return sheet.database == database && sheet.key == key; });
}

FactSheet anonymousFacts(FactSheet sheet)
{
    if (sheet.stored) {
        sheet.stored->fingerprint.clear();
        sheet.stored->relatedKeys.clear(); // some libraries name them after a token
    }
    sheet.hold = {};
    sheet.holder.reset();
    sheet.waiters.reset();
    sheet.waitersOfFirstProcess.clear();
    sheet.activity.reset();
    return sheet;
}

} // namespace lockscope
