// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/matchreport.h"

#include "assessment/search/querymatcher.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct MatchText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Search)
};

QString matchStateText(const LockMatch& match, qint64 nowMs)
{
    if (match.isHeld && (match.lastHeldMs == 0 || match.lastHeldMs >= nowMs))
        return match.isLock ? MatchText::tr("held") : MatchText::tr("possible lock");
    if (match.lastHeldMs > 0)
        return MatchText::tr("last seen held at %1").arg(wallTimeText(match.lastHeldMs));
    return match.exists ? MatchText::tr("exists") : MatchText::tr("not held");
}

} // namespace

QStringList matchLines(const QList<LockMatch>& matches, const QList<qint32>& databases, qsizetype most, qint64 nowMs)
{
    QStringList lines;
    for (const QList<LockMatch> shown = matches.mid(0, most); const LockMatch& match : shown) {
        QStringList facts { match.storedName, matchStateText(match, nowMs) };
        if (match.hasWaiters)
            facts += MatchText::tr("clients wait for it");
        if (databases != QList { match.database })
            facts += MatchText::tr("database %1").arg(match.database);
        facts.removeAll(QString());
        lines += QStringLiteral("%1  (%2)").arg(displayText(match.key), facts.join(u", "));
    }
    if (const qsizetype rest = matches.size() - most; rest > 0) {
        lines += (matches.size() < QueryMatcher::mostMatches ? MatchText::tr("and %1 more")
                                                             : MatchText::tr("and at least %1 more"))
                     .arg(rest);
    }
    return lines;
}

void writeMatches(JsonWriter& json, const QList<LockMatch>& matches)
{
    json.objects("matches", matches, [&](const LockMatch& match) {
        json.bytes("key", match.key);
        json.field("db", match.database);
        json.field("held", match.isHeld);
        json.timeField("last_held_at", match.lastHeldMs > 0 ? std::optional(match.lastHeldMs) : std::nullopt);
        json.fieldOrNull("stored_name", match.storedName);
    });
}

} // namespace lockscope
