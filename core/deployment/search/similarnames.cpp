// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/search/similarnames.h"

#include "assessment/search/querymatcher.h"
#include "deployment/search/namelookup.h"
#include "reports/diagnosis/matchreport.h"

#include <QCoreApplication>
#include <QTimer>

namespace lockscope {

namespace {

constexpr Milliseconds similarSearchTick { 10 };
constexpr qsizetype mostSimilarNames = 5;

QStringList similarNameLines(const NameLookup& lookup, const LockQuery& query, const MissingKey& missing)
{
    QueryMatcher matcher(query);
    const QList<LockMatch> found = lookup.keys().matches + lookup.recorded().matches;
    for (const LockMatch& match : found) {
        // A recording still knows a released key, and a client may have acquired it again.
        if (match.key != missing.key || match.database != missing.database)
            matcher.add(match);
    }

    const QList<LockMatch> matches = matcher.matches();
    QStringList lines = matchLines(matches, { missing.database }, mostSimilarNames);
    if (!matches.isEmpty() && !lookup.keys().isComplete)
        lines += QCoreApplication::translate("lockscope::SimilarNames", "(the search was cut short)");
    return lines;
}

} // namespace

void findSimilarNames(
    Deployment& deployment, const MissingKey& missing, QObject* guard, std::function<void(const QStringList&)> handler)
{
    const LockQuery query(missing.key, LockQuery::Kind::Name);
    const auto lookup = std::make_shared<NameLookup>(deployment, query, missing.recording, missing.searchLimit);
    const SteadyTime end = steadyNow() + missing.searchLimit;

    auto* timer = new QTimer(guard);
    auto check = [timer, lookup, query, end, missing, handler = std::move(handler)] {
        if (lookup->isSearchingServers() || (lookup->isSearchingRecording() && steadyNow() < end))
            return;
        timer->stop();
        timer->deleteLater();
        handler(similarNameLines(*lookup, query, missing));
    };
    QObject::connect(timer, &QTimer::timeout, timer, std::move(check));
    timer->start(similarSearchTick);
}

} // namespace lockscope
