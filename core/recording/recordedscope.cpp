// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordedscope.h"

#include "base/text/globpattern.h"

#include <QCborArray>
#include <QCborMap>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostScopeBytes = qsizetype(16) * 1024;

QCborArray scopeArrayOf(const QList<QByteArray>& values)
{
    QCborArray array;
    for (const QByteArray& value : values)
        array.append(value);
    return array;
}

QList<QByteArray> scopeListOf(const QCborValue& array)
{
    QList<QByteArray> values;
    const QCborArray items = array.toArray();
    for (const QCborValue& value : items)
        values.append(value.toByteArray());
    return values;
}

/// An empty list selects everything.
bool isNarrowerList(const QList<QByteArray>& narrow, const QList<QByteArray>& wide)
{
    const auto isInWide = [&wide](const QByteArray& value) { return wide.contains(value); };
    return wide.isEmpty() || (!narrow.isEmpty() && std::all_of(narrow.begin(), narrow.end(), isInWide));
}

} // namespace

bool LockSelection::accepts(const QByteArray& lockKey, qint32 lockDatabase, const QByteArray& family) const
{
    return (!key || *key == lockKey) && (!database || *database == lockDatabase)
        && (matches.isEmpty() || globsMatch(matches, lockKey)) && (families.isEmpty() || families.contains(family));
}

bool LockSelection::includes(const LockSelection& other) const
{
    const bool isMatched = isNarrowerList(other.matches, matches) || (other.key && globsMatch(matches, *other.key));
    return (!key || key == other.key) && (!database || database == other.database) && isMatched
        && isNarrowerList(other.families, families);
}

QByteArray encodeScope(const RecordedScope& scope)
{
    QCborArray filters;
    for (const RecordedFilter& filter : scope.filters) {
        const LockSelection& selection = filter.selection;
        QCborMap map { { QStringLiteral("export"), filter.isExport },
            { QStringLiteral("matches"), scopeArrayOf(selection.matches) },
            { QStringLiteral("families"), scopeArrayOf(selection.families) } };
        if (filter.isOfHolders)
            map.insert(QStringLiteral("holders"), true);
        if (selection.key)
            map.insert(QStringLiteral("key"), *selection.key);
        if (selection.database)
            map.insert(QStringLiteral("db"), *selection.database);
        filters.append(map);
    }
    QCborMap map { { QStringLiteral("filters"), filters }, { QStringLiteral("continues"), scope.sourceContinues } };
    if (QCborValue(map).toCbor().size() > mostScopeBytes)
        map.insert(QStringLiteral("filters"),
            QCborArray { QCborMap { { QStringLiteral("export"), scope.filters.last().isExport },
                { QStringLiteral("holders"), std::ranges::any_of(scope.filters, &RecordedFilter::isOfHolders) } } });
    return QCborValue(map).toCbor();
}

std::optional<RecordedScope> decodeScope(const QByteArray& bytes)
{
    QCborParserError error;
    const QCborValue value = QCborValue::fromCbor(bytes, &error);
    if (error.error != QCborError::NoError || !value.isMap())
        return {};
    RecordedScope scope;
    scope.sourceContinues = value.toMap().value(QStringLiteral("continues")).toBool();
    const QCborArray filters = value.toMap().value(QStringLiteral("filters")).toArray();
    for (const QCborValue& stored : filters) {
        const QCborMap map = stored.toMap();
        RecordedFilter& filter = scope.filters.emplace_back();
        filter.isExport = map.value(QStringLiteral("export")).toBool();
        filter.isOfHolders = map.value(QStringLiteral("holders")).toBool();
        filter.selection.matches = scopeListOf(map.value(QStringLiteral("matches")));
        filter.selection.families = scopeListOf(map.value(QStringLiteral("families")));
        if (map.contains(QStringLiteral("key")))
            filter.selection.key = map.value(QStringLiteral("key")).toByteArray();
        if (map.contains(QStringLiteral("db")))
            filter.selection.database = qint32(map.value(QStringLiteral("db")).toInteger());
    }
    return scope;
}

} // namespace lockscope
