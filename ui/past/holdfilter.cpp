// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/holdfilter.h"

#include "families/familyregistry.h"
#include "recording/recordedlock.h"
#include "table/filtersyntax.h"
#include "table/lockfilter.h"

namespace lockscope {

namespace {

/// One term of a filter without its negation, evaluated once per lock and once per holder.
class HoldTerm {
public:
    HoldTerm(const LockHistory& history, const FilterClause& clause)
        : m_history(history)
        , m_filter(LockFilter::parse(clause.isNegated ? clause.text.mid(1) : clause.text))
        , m_isAboutHolder(clause.field == FilterField::Text || clause.field == FilterField::Holder)
        , m_locks(history.locks.size())
    {
        // A recording has fingerprints instead of tokens, so a whole token is found by its fingerprint.
        const QByteArray typed = QString(clause.value).remove(u'"').toUtf8();
        m_print = tokenPrintOf(typed);
        m_isFingerprint = typed.startsWith('#');
        for (size_t i = 0; i < m_locks.size() && clause.field != FilterField::Holder; ++i) {
            const RecordedName& name = history.locks[i];
            LockRecord record;
            record.key = name.key;
            record.database = name.database;
            record.type = name.type;
            record.family = FamilyRegistry::instance().byName(name.family);
            m_locks[i] = m_filter.accepts(record, {});
        }
    }
    [[nodiscard]] bool matches(const HeldInterval& held)
    {
        return m_locks[held.lock] || (m_isAboutHolder && held.holder != 0 && matchesHolder(held.holder));
    }

private:
    [[nodiscard]] bool matchesHolder(TokenPrint holder)
    {
        if (holder == m_print)
            return true;
        if (!m_isFingerprint && !m_history.owners.contains(holder) && !m_history.tokenPrefixes.contains(holder))
            return false;
        if (const auto known = m_holders.constFind(holder); known != m_holders.constEnd())
            return *known;
        const HistoryHolder recorded = m_history.holderOf(holder);
        LockRecord record;
        record.token = m_isFingerprint ? shownPrint(holder) : recorded.tokenPrefix;
        record.hasToken = !record.token.isEmpty();
        record.extras.set(&LockExtras::owner, recordedHolderText(recorded.owner, {}));
        return *m_holders.insert(holder, m_filter.accepts(record, {}));
    }

    const LockHistory& m_history;
    const LockFilter m_filter;
    const bool m_isAboutHolder;
    bool m_isFingerprint = false;
    TokenPrint m_print = 0;
    std::vector<bool> m_locks;
    QHash<TokenPrint, bool> m_holders;
};

bool isRecordedField(FilterField field)
{
    return field == FilterField::Text || field == FilterField::Key || field == FilterField::Holder
        || field == FilterField::Family || field == FilterField::Type || field == FilterField::Database;
}

} // namespace

std::vector<bool> matchingHolds(const LockHistory& history, const QString& filter)
{
    std::vector<bool> matching;
    const QList<FilterClause> clauses = parseFilterClauses(filter);
    for (const FilterClause& clause : clauses) {
        if (!isRecordedField(clause.field) || (!clause.error.isEmpty() && !clause.isUnknownName))
            continue;
        matching.resize(history.intervals.size(), true);
        HoldTerm term(history, clause);
        for (size_t i = 0; i < matching.size(); ++i)
            matching[i] = matching[i] && term.matches(history.intervals[i]) != clause.isNegated;
    }
    return matching;
}

} // namespace lockscope
