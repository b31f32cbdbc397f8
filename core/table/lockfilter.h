// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "table/filterterms.h"

#include <QStringList>

#include <memory>
#include <optional>

namespace lockscope {

struct BriefNames;
struct FilterClause;

/// A compiled filter; all of its terms must match. The language is described in docs/reference/filters.md and parsed in
/// filtersyntax.h. Keys and tokens are found in every form in which they are shown (base/config/typedbytes.h).
/// Immutable value; thread-safe.
class LockFilter {
public:
    LockFilter() = default;
    /// Callers must report errors(). A filter with a syntax error matches nothing. Use upgradedFilter() first for text
    /// that an earlier version may have stored.
    [[nodiscard]] static LockFilter parse(const QString& text);
    /// One translated message for each invalid term.
    [[nodiscard]] const QStringList& errors() const { return m_errors; }
    [[nodiscard]] bool isEmpty() const { return m_terms.isEmpty(); }
    /// Whether time alone can change the answer (`ttl<`, `held>`).
    [[nodiscard]] bool dependsOnTime() const;
    /// Whether the answer can change while key and token stay the same (`state:`, `stuck:`, `waiters>`, `ttl<`).
    [[nodiscard]] bool dependsOnState() const;
    /// The durations of the `held` conditions.
    [[nodiscard]] QList<Milliseconds> ageThresholds() const;
    /// A glob for the keys that somebody who types this seems to look for; empty: nothing of their names is told.
    [[nodiscard]] QByteArray soughtKeys() const;
    /// A glob that the key of every accepted lock matches; empty if the filter does not restrict the keys.
    [[nodiscard]] QByteArray requiredKeys() const;
    /// Whether a term is meant for locks such as this one: an exact key, a pattern with a literal start, a holder or a
    /// token. It does not say whether the filter accepts the lock.
    [[nodiscard]] bool namesKeyOrHolder(const LockRecord& record) const;
    [[nodiscard]] bool accepts(const LockRecord& record, SteadyTime now) const;
    /// For a selection that is acted on: each `holder:`, `host:` and `owner:` term that is not negated must match whole
    /// words, so that `web-3` no longer matches `web-31`.
    [[nodiscard]] LockFilter withWholeHolderWords() const;
    /// The values of those terms in lower case, if the filter came from withWholeHolderWords().
    [[nodiscard]] QStringList wholeHolderWords() const;
    /// Leaves out the young locks of these names as well; null: none.
    void foldBrief(std::shared_ptr<const BriefNames> names) { m_brief = std::move(names); }

private:
    struct Term {
        enum class Kind : quint8 {
            Text,
            Invalid,
            KeyGlob,
            KeyExact,
            State,
            Family,
            Mode,
            Type,
            Holder,
            HolderWords,
            Token,
            HolderGlob,
            HolderExact,
            Renewals,
            Waiters,
            Missed,
            Database,
            Stuck,
            TtlBelow, // from here on time changes the answer
            TtlAbove,
            HeldBelow,
            HeldAbove
        };
        Kind kind = Kind::Text;
        QByteArray bytes; ///< lower-case for Text, Holder, HolderWords and Token
        Milliseconds duration { 0 };
        qint64 least = 0; ///< of a count
        qint64 most = 0;
        ExactPattern exact {};
        QByteArrayList others {}; ///< what else the bytes may mean; lower-case
        QByteArray shown {}; ///< as it was typed, where it is shortened or a fingerprint
        bool isExcluded = false; ///< lets through what it does not hold for
    };
    [[nodiscard]] static QByteArray serverGlobOf(const Term& term);
    [[nodiscard]] static Term termOf(const FilterClause& clause);
    [[nodiscard]] static Term comparisonTerm(const FilterClause& clause);
    [[nodiscard]] static Term keyTerm(const FilterClause& clause);
    [[nodiscard]] static Term holderTerm(const FilterClause& clause);
    [[nodiscard]] static bool holdsForText(const Term& term, const LockRecord& record);
    [[nodiscard]] static Term textTerm(Term::Kind kind, const QString& word);
    [[nodiscard]] static bool holds(const Term& term, const LockRecord& record, SteadyTime now);

    QList<Term> m_terms;
    QStringList m_errors;
    std::shared_ptr<const BriefNames> m_brief;
};

} // namespace lockscope
