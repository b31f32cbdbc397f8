// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QList>
#include <QStringList>

namespace lockscope {

/// What a term of a filter examines. Text: key, token and owner.
enum class FilterField : quint8 {
    Text,
    Key,
    Holder,
    State,
    Family,
    Mode,
    Type,
    Stuck,
    Ttl,
    Held,
    Renewals,
    Waiters,
    Missed,
    Database,
};

enum class FilterOperator : quint8 {
    Contains, ///< `:`, and plain text
    Whole, ///< `:=`
    Exact, ///< `==`
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
};

/// One term of a filter, as the parser understood it.
struct FilterClause {
    QString text; ///< as typed, including a leading `!`
    bool isNegated = false;
    FilterField field = FilterField::Text;
    FilterOperator op = FilterOperator::Contains;
    QString value; ///< as typed, including quotes
    qint64 number = 0; ///< a count, or a duration in milliseconds
    QString error; ///< translated; empty: the term is valid
    /// The error is a name that no lock has (`state:foo`). Such a term can still be evaluated.
    bool isUnknownName = false;
};

/// The only parser of the filter language. Terms are separated by spaces or by `and`. Spaces may surround an operator,
/// and double quotes keep a value together. Text that looks like a condition but is not one yields a clause with an
/// error. Family names are checked against FamilyRegistry::instance(). Thread-safe.
[[nodiscard]] QList<FilterClause> parseFilterClauses(const QString& text);

/// Earlier versions searched for any word that they did not understand. Returns a stored filter with those words in
/// quotes, so that the filter keeps its meaning. A filter without syntax errors is returned unchanged.
[[nodiscard]] QString upgradedFilter(const QString& stored);

} // namespace lockscope
