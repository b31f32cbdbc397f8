// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/namehint.h"

#include "assessment/search/querymatcher.h"
#include "cli/options/commandtarget.h"
#include "cli/output/clitext.h"
#include "deployment/search/namelookup.h"
#include "memory/recordingplace.h"
#include "reports/diagnosis/matchreport.h"

#include <QEventLoop>

namespace lockscope::cli {

namespace {

constexpr Milliseconds nameHintPatience { 1000 };
constexpr qsizetype mostHintedMatches = 5;

} // namespace

void noteNameMatches(Session& session, const QByteArray& typed)
{
    const Invocation& given = session.invocation();
    const LockQuery query(typed, LockQuery::Kind::Name);
    if (given.json || given.quiet || query.name().isEmpty())
        return;
    const NameLookup lookup(session.deployment(), query, existingRecording(given.deployment.specs), nameHintPatience);
    const SteadyTime end = steadyNow() + nameHintPatience;
    QEventLoop loop;
    QTimer check;
    QObject::connect(&check, &QTimer::timeout, &loop, [&] {
        if (!lookup.isSearchingServers() && (!lookup.isSearchingRecording() || steadyNow() >= end))
            loop.quit();
    });
    check.start(10);
    session.run(loop);
    QueryMatcher matcher(query);
    for (const QList<LockMatch> found = lookup.keys().matches + lookup.recorded().matches;
         const LockMatch& match : found)
        matcher.add(match);
    const QList<LockMatch> matches = matcher.matches();
    if (matches.isEmpty())
        return;
    QString text = Cli::tr("keys with a similar name:");
    for (const QStringList lines = matchLines(matches, { given.deployment.specs.first().database }, mostHintedMatches);
         const QString& line : lines)
        text += u"\n   " + line;
    session.note(text);
}

} // namespace lockscope::cli
