// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/historysearch.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"

#include <QSet>

#include <ranges>

namespace lockscope::cli {

namespace {

QString matchedKeysText(const QList<LockMatch>& matches)
{
    constexpr qsizetype mostNamed = 3;
    QStringList keys;
    for (const QList<LockMatch> named = matches.mid(0, mostNamed); const LockMatch& match : named)
        keys += displayText(match.key);
    if (matches.size() > mostNamed)
        keys += Cli::tr("and %1 more").arg(matches.size() - mostNamed);
    return keys.join(u", ");
}

} // namespace

LockHistory searchHistory(
    Session& session, Recording& recording, const LockQuery& query, HistoryQuery& selection, bool isForScript)
{
    LockHistory exact;
    if (selection.key) {
        exact = historyOf(recording, selection);
        if (query.kind() == LockQuery::Kind::Key || !exact.locks.empty() || recording.wasEnded())
            return exact;
    }
    HistoryQuery wider = selection;
    wider.key.reset();
    MatchedHistory found = matchedHistory(recording, query, wider);
    const QString text = displayText(query.text());
    if (found.matches.isEmpty() && query.mayBeName()) {
        session.note(Cli::tr("no recorded key, job name or field matches \"%1\" in this period").arg(text));
    } else if (query.kind() == LockQuery::Kind::KeyOrName && isForScript) {
        session.note(Cli::tr("no lock has the key \"%1\". Use --name to select the locks with that name: %2")
                         .arg(text, matchedKeysText(found.matches)));
    } else if (query.mayBeName()) {
        session.note(Cli::tr("the name \"%1\" matches: %2").arg(text, matchedKeysText(found.matches)));
    }
    if (query.kind() == LockQuery::Kind::KeyOrName && isForScript)
        return exact;
    const auto keys = found.matches | std::views::transform(&LockMatch::key) | std::ranges::to<QSet<QByteArray>>();
    // An incident can name a key that only a trace has seen.
    wider.filter = [query, keys, least = std::max(found.fit, NameFit::Substring)](const QByteArray& key,
                       const QByteArray&) { return query.fit(key) >= least || keys.contains(key); };
    selection = wider;
    return std::move(found.history);
}

} // namespace lockscope::cli
