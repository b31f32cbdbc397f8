// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/recordednames.h"

#include "base/config/typedbytes.h"
#include "base/text/shortkey.h"
#include "cli/options/option.h"
#include "cli/options/rawargument.h"

namespace lockscope::cli {

namespace {

Status resolveRecordedKey(Recording& recording, HistoryQuery& query)
{
    const QByteArray typed = query.key.value_or(QByteArray());
    const QByteArrayList readings = readingsOf(typed);
    if (readings.size() == 1 && !isShortened(typed))
        return {};
    HistoryQuery tried = query;
    tried.holder.clear();
    for (const QByteArray& reading : readings) {
        tried.key = reading;
        if (!historyOf(recording, tried).intervals.empty()) {
            query.key = reading;
            return {};
        }
    }
    if (!isShortened(typed))
        return {};
    tried.key.reset();
    if (tried.matches.isEmpty())
        tried.matches = { candidatesOfShortened(typed) };
    const LockHistory candidates = historyOf(recording, tried);
    for (const RecordedName& name : candidates.locks) {
        if (!isShortenedFrom(typed, name.key) || query.key == name.key)
            continue;
        if (query.key != typed)
            return usage(Cli::tr("the truncated key matches several locks; use history --json to see the full keys"));
        query.key = name.key;
    }
    return {};
}

/// An export has only the short form of a key with random text.
void resolveExportedKey(Recording& recording, HistoryQuery& query)
{
    HistoryQuery tried = query;
    tried.holder.clear();
    tried.key = shortKeyText(query.key.value_or(QByteArray())).toUtf8();
    if (isShortKey(*tried.key) && !historyOf(recording, tried).intervals.empty())
        query.key = tried.key;
}

/// A recording keeps fingerprints, so each reading of a token is looked up by its fingerprint.
void resolveRecordedHolder(Recording& recording, HistoryQuery& query)
{
    const QByteArray typed = argumentBytes(query.holder);
    const QByteArrayList readings = readingsOf(typed);
    if (readings.size() == 1 && typed == query.holder.toUtf8())
        return;
    if (!historyOf(recording, query).intervals.empty())
        return;
    HistoryQuery tried = query;
    for (const QByteArray& reading : readings) {
        tried.holder = QString::fromLatin1(shownPrint(tokenPrintOf(reading)));
        if (!historyOf(recording, tried).intervals.empty()) {
            query.holder = tried.holder;
            return;
        }
    }
}

} // namespace

Status resolveRecordedNames(Recording& recording, HistoryQuery& query, bool isKeyExact)
{
    const bool hasOneReading = isKeyExact && !isShortKey(query.key.value_or(QByteArray()));
    if (const Status resolved = hasOneReading ? Status() : resolveRecordedKey(recording, query); !resolved)
        return resolved;
    resolveExportedKey(recording, query);
    resolveRecordedHolder(recording, query);
    return {};
}

} // namespace lockscope::cli
