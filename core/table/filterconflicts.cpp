// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/filterconflicts.h"

#include "base/config/conftext.h"
#include "base/text/bytetext.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostComparedTerms = 32;
constexpr int longestConflictingTerm = 60;

struct FilterConflictText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::FilterRemarks)
};

/// The text with which every matching key begins and ends.
struct RequiredKeyEnds {
    QString start;
    QString end;
};

bool isAboutKeys(const FilterClause& clause)
{
    return (clause.field == FilterField::Text || clause.field == FilterField::Key) && !clause.value.contains(u'"');
}

RequiredKeyEnds requiredKeyEnds(const FilterClause& clause)
{
    static const QRegularExpression wildcard(QStringLiteral(R"([*?\\])"));
    const QString pattern = clause.value.toLower();
    const bool isAnchored = clause.op != FilterOperator::Contains || pattern.contains(u'*') || pattern.contains(u'?');
    if (!isAnchored)
        return {};

    const QStringList literals = pattern.split(wildcard);
    return { literals.first(), pattern.contains(u'\\') ? QString() : literals.last() };
}

bool isPrefixOfOther(const QString& one, const QString& other)
{
    return one.startsWith(other, Qt::CaseInsensitive) || other.startsWith(one, Qt::CaseInsensitive);
}

bool nameDifferentKeys(const FilterClause& one, const FilterClause& other)
{
    const RequiredKeyEnds first = requiredKeyEnds(one);
    const RequiredKeyEnds second = requiredKeyEnds(other);
    if (!isPrefixOfOther(first.start, second.start)
        || !(first.end.endsWith(second.end) || second.end.endsWith(first.end)))
        return true;

    // `lock:invoice lock:orders` can match only a key that has `lock:` twice.
    const auto namespaceOf = [](const QString& text) { return text.left(text.indexOf(u':') + 1); };
    const auto startOf
        = [](const FilterClause& clause) { return clause.value.section(u'*', 0, 0).section(u'?', 0, 0); };
    const QString name = namespaceOf(startOf(one));
    return !name.isEmpty() && name == namespaceOf(startOf(other)) && !isPrefixOfOther(startOf(one), startOf(other));
}

bool excludeEachOther(const FilterClause& one, const FilterClause& other)
{
    if (one.isNegated || other.isNegated)
        return false;
    if (isAboutKeys(one) && isAboutKeys(other))
        return nameDifferentKeys(one, other);
    if (one.field != other.field)
        return false;

    const bool isName = one.field >= FilterField::State && one.field <= FilterField::Type;
    const bool areExactCounts = one.field > FilterField::Held && one.op == FilterOperator::Exact && other.op == one.op;
    return (isName && !isPrefixOfOther(one.value, other.value)) || (areExactCounts && one.number != other.number);
}

bool isListInOneTerm(const FilterClause& clause)
{
    static const QRegularExpression holderList(QStringLiteral(R"(\A[\w.*-]++(?:[,|;][\w.*-]++)++\z)"));
    if (clause.field == FilterField::Holder)
        return clause.value.contains(holderList);
    return isAboutKeys(clause) && looksLikePatternList(clause.value.toUtf8());
}

QString conflictingTermText(const FilterClause& clause)
{
    return displayText(clause.text.toUtf8(), longestConflictingTerm);
}

} // namespace

QString alternativesRemark(const QList<FilterClause>& clauses)
{
    if (std::ranges::any_of(clauses, [](const FilterClause& clause) { return !clause.error.isEmpty(); }))
        return {};
    if (const auto list = std::ranges::find_if(clauses, isListInOneTerm); list != clauses.end())
        return FilterConflictText::tr("'%1' is one term, not a list of alternatives.").arg(conflictingTermText(*list));

    const qsizetype compared = std::min(clauses.size(), mostComparedTerms);
    for (qsizetype first = 0; first < compared; ++first) {
        for (qsizetype second = first + 1; second < compared; ++second) {
            if (excludeEachOther(clauses.at(first), clauses.at(second)))
                return FilterConflictText::tr("'%1' and '%2' are not alternatives: a lock must match both.")
                    .arg(conflictingTermText(clauses.at(first)), conflictingTermText(clauses.at(second)));
        }
    }
    return {};
}

} // namespace lockscope
