// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/filterremarks.h"

#include "base/bytetext.h"
#include "locks/lockrecord.h"
#include "table/filtersyntax.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr int longestRemarkWord = 40;

struct RemarkText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::FilterRemarks)
};

QStringList stateNames()
{
    QStringList names;
    for (int state = 0; state <= int(LockState::Minority); ++state)
        names += QString(lockStateName(LockState(state)));
    return names;
}

QString remarkOn(const FilterClause& clause)
{
    if (!clause.error.isEmpty())
        return {};
    const QString shown = displayText(clause.text.mid(clause.isNegated ? 1 : 0).toUtf8(), longestRemarkWord);
    if ((clause.field == FilterField::Ttl || clause.field == FilterField::Held) && clause.value.back().isDigit())
        return RemarkText::tr("%1 means seconds. For minutes, use %1m.").arg(shown);
    const QString name = clause.field == FilterField::Text ? clause.value.toLower() : QString();
    if (name == QLatin1StringView("stuck"))
        return RemarkText::tr("%1 is matched as text against keys and holders. For possibly stuck locks, use stuck:")
            .arg(shown);
    const QStringList states = stateNames();
    if (states.contains(name))
        return RemarkText::tr("%1 is matched as text against keys and holders. To filter by state, use state:%1")
            .arg(shown);
    return {};
}

} // namespace

QStringList filterRemarks(const QString& text)
{
    QStringList remarks;
    for (const FilterClause& clause : parseFilterClauses(text)) {
        if (const QString remark = remarkOn(clause); !remark.isEmpty())
            remarks += remark;
    }
    return remarks;
}

} // namespace lockscope
