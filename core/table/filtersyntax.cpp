// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/filtersyntax.h"

#include "assessment/assessment.h"
#include "assessment/suspicions.h"
#include "base/config/typedduration.h"
#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "families/familyregistry.h"
#include "locks/lockrecord.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

namespace lockscope {

namespace {

struct FilterSyntaxText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::FilterSyntax)
};

constexpr int longestQuotedTerm = 60;

std::optional<FilterField> filterFieldByName(QStringView name)
{
    using Field = FilterField;
    static constexpr std::array<std::pair<const char*, Field>, 16> fields { { { "key", Field::Key },
        { "holder", Field::Holder }, { "owner", Field::Holder }, { "token", Field::Holder }, { "host", Field::Holder },
        { "state", Field::State }, { "family", Field::Family }, { "mode", Field::Mode }, { "type", Field::Type },
        { "stuck", Field::Stuck }, { "ttl", Field::Ttl }, { "held", Field::Held }, { "renewals", Field::Renewals },
        { "waiters", Field::Waiters }, { "missed", Field::Missed }, { "db", Field::Database } } };
    for (const auto& [known, field] : fields) {
        if (name.compare(QLatin1StringView(known), Qt::CaseInsensitive) == 0)
            return field;
    }
    return {};
}

std::optional<FilterOperator> filterOperatorByName(QStringView name)
{
    using Op = FilterOperator;
    static constexpr std::array<std::pair<const char16_t*, Op>, 11> operators { { { u":", Op::Contains },
        { u":=", Op::Whole }, { u"==", Op::Exact }, { u"<", Op::Less }, { u"\uFF1C", Op::Less },
        { u"<=", Op::LessOrEqual }, { u"\u2264", Op::LessOrEqual }, { u">", Op::Greater }, { u"\uFF1E", Op::Greater },
        { u">=", Op::GreaterOrEqual }, { u"\u2265", Op::GreaterOrEqual } } };
    for (const auto& [known, op] : operators) {
        if (name == QStringView(known))
            return op;
    }
    return {};
}

/// The names that a field such as `state:` accepts.
QStringList filterValueNames(FilterField field)
{
    QStringList names;
    const auto addAll = [&names]<typename Enum>(int count, QLatin1StringView (*nameOf)(Enum)) {
        for (int i = 0; i < count; ++i)
            names += nameOf(Enum(i));
    };
    if (field == FilterField::State) {
        addAll(int(LockState::Minority) + 1, &lockStateName);
    } else if (field == FilterField::Mode) {
        addAll(int(LockMode::Semaphore) + 1, &lockModeName);
    } else if (field == FilterField::Type) {
        addAll(int(KeyType::Other) + 1, &keyTypeName);
    } else if (field == FilterField::Stuck) {
        addAll(suspicionKindCount, &suspicionName);
        addAll(problemKindCount, &problemKindName);
    } else {
        for (const QByteArray& name : FamilyRegistry::instance().names())
            names += QString::fromLatin1(name);
    }
    return names;
}

bool isFilterWordOneOf(QStringView word, std::initializer_list<const char*> known)
{
    return std::ranges::any_of(
        known, [word](const char* one) { return word.compare(QLatin1StringView(one), Qt::CaseInsensitive) == 0; });
}

bool isFilterAnd(QStringView word) { return isFilterWordOneOf(word, { "and", "&&" }); }

bool isFilterOr(QStringView word) { return isFilterWordOneOf(word, { "or", "||", "|" }); }

bool isFilterNot(QStringView word) { return isFilterWordOneOf(word, { "not" }); }

class FilterParser {
public:
    explicit FilterParser(const QString& text)
        : m_text(text)
    {
    }
    [[nodiscard]] QList<FilterClause> parse();

private:
    [[nodiscard]] FilterClause readClause(bool isFirst);
    [[nodiscard]] bool readCondition(FilterClause& clause);
    void readComparison(FilterClause& clause, const QString& name);
    void readName(FilterClause& clause, const QString& name);
    void readText(FilterClause& clause, bool isFirst);
    [[nodiscard]] std::optional<qint64> readDuration();
    [[nodiscard]] QString readValue(FilterClause& clause);
    [[nodiscard]] QString readWord();
    [[nodiscard]] bool isAtWordEnd() const { return m_at == m_text.size() || m_text[m_at].isSpace(); }
    [[nodiscard]] bool hasMore() const { return !QStringView(m_text).sliced(m_at).trimmed().isEmpty(); }
    [[nodiscard]] QRegularExpressionMatch matchHere(const QRegularExpression& expression) const
    {
        return expression.match(
            m_text, m_at, QRegularExpression::NormalMatch, QRegularExpression::AnchorAtOffsetMatchOption);
    }
    void skipSpaces();

    const QString m_text;
    qsizetype m_at = 0;
};

void FilterParser::skipSpaces()
{
    while (m_at < m_text.size() && m_text[m_at].isSpace())
        ++m_at;
}

QString FilterParser::readWord()
{
    const qsizetype begin = m_at;
    while (!isAtWordEnd())
        ++m_at;
    return m_text.sliced(begin, m_at - begin);
}

/// A word in which quotes keep spaces together. A quote counts only at the start, or next to a `*` of an exact value:
/// tokens that are JSON contain quotes of their own.
QString FilterParser::readValue(FilterClause& clause)
{
    const qsizetype begin = m_at;
    while (!isAtWordEnd()) {
        const bool mayOpen = m_at == begin || (clause.op == FilterOperator::Exact && m_text[m_at - 1] == u'*');
        if (m_text[m_at++] != u'"' || !mayOpen)
            continue;
        while (m_at < m_text.size() && m_text[m_at] != u'"')
            m_at += m_text[m_at] == u'\\' ? 2 : 1;
        if (m_at >= m_text.size())
            clause.error = FilterSyntaxText::tr("the closing quote is missing");
        m_at = std::min(m_at + 1, m_text.size());
    }
    return m_text.sliced(begin, m_at - begin);
}

/// `90` (seconds), `1.5m`, `5 minutes`, `1h30m`, and `1 m 34 s` as the table prints it.
std::optional<qint64> FilterParser::readDuration()
{
    constexpr double century = 100 * 365 * 86'400'000.0;
    const std::optional<LeadingDuration> read = leadingDuration(m_text.sliced(m_at), std::chrono::seconds(1));
    m_at += read ? read->length : 0;
    if (!readWord().isEmpty() || !read)
        return {};
    return qint64(std::round(std::min(read->ms, century)));
}

void FilterParser::readComparison(FilterClause& clause, const QString& name)
{
    const qsizetype begin = m_at;
    const bool isDuration = clause.field == FilterField::Ttl || clause.field == FilterField::Held;
    if (isDuration) {
        const std::optional<qint64> duration = readDuration();
        clause.number = duration.value_or(0);
        if (!duration)
            clause.error = FilterSyntaxText::tr("expected a duration such as 500ms, 30s, 5m, 2h or 1d");
    } else {
        bool isNumber = false;
        clause.number = readWord().toLongLong(&isNumber);
        if (!isNumber || clause.number < 0)
            clause.error = FilterSyntaxText::tr("expected a whole number");
    }
    clause.value = m_text.sliced(begin, m_at - begin);
    if (clause.op < (isDuration ? FilterOperator::Less : FilterOperator::Exact))
        clause.error = FilterSyntaxText::tr("%1 supports only these operators: %2")
                           .arg(name, isDuration ? QStringLiteral("< <= > >=") : QStringLiteral("< <= > >= =="));
}

void FilterParser::readName(FilterClause& clause, const QString& name)
{
    clause.value = readValue(clause);
    const bool isFree = clause.field == FilterField::Key || clause.field == FilterField::Holder;
    if (clause.op > (isFree ? FilterOperator::Exact : FilterOperator::Contains)) {
        clause.error = isFree
            ? FilterSyntaxText::tr("%1 supports only these operators: %2").arg(name, QStringLiteral(": := =="))
            : FilterSyntaxText::tr("expected %1:NAME").arg(name);
    } else if (clause.value.isEmpty() && clause.field != FilterField::Stuck) {
        clause.error = FilterSyntaxText::tr("the value is missing");
    } else if (!isFree && clause.error.isEmpty()) {
        const QStringList names = filterValueNames(clause.field);
        clause.isUnknownName = std::ranges::none_of(
            names, [&clause](const QString& one) { return one.startsWith(clause.value, Qt::CaseInsensitive); });
        if (clause.isUnknownName && clause.field == FilterField::Family)
            clause.error = textForProgram(
                FilterSyntaxText::tr("unknown family; run 'lockscope-cli families' to list the valid names"),
                FilterSyntaxText::tr("unknown library; Tools › Lock libraries lists the valid names"));
        else if (clause.isUnknownName)
            clause.error = FilterSyntaxText::tr("expected one of %1").arg(names.join(QStringLiteral(", ")));
    }
}

/// Returns false, without consuming anything, if the text here is not FIELD OPERATOR.
bool FilterParser::readCondition(FilterClause& clause)
{
    static const QRegularExpression head(
        QStringLiteral("([A-Za-z]+)(\\s*)(:=|==|!=|=~|[<>]=?|[:=\u2264\u2265\uFF1C\uFF1E])"));
    // Keys such as db:migrate and tokens such as host=web-1 are ordinary search text.
    static const QRegularExpression ordinary(
        QStringLiteral(R"((?:ttl|held):(?![\s<>=]|\z|[0-9.]+(?:ms|[smhd])(?:\s|\z)))"
                       R"(|(?:renewals|waiters|missed|db):(?![<>=])|(?:host|owner|token|type|db)=[^\s=~])"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = matchHere(head);
    const std::optional<FilterField> field = filterFieldByName(match.capturedView(1));
    if (!field || matchHere(ordinary).hasMatch())
        return false;
    const QString name = match.captured(1).toLower();
    const bool isComparison = *field >= FilterField::Ttl;
    const bool isEquals = match.capturedView(3) == u"=";
    clause.field = *field;
    // An operator that the field does not take stands in for an unknown one: the message lists the right ones.
    clause.op = filterOperatorByName(match.capturedView(3))
                    .value_or(!isComparison ? FilterOperator::Less
                            : isEquals      ? FilterOperator::Exact
                                            : FilterOperator::Contains);
    m_at = match.capturedEnd();
    if (*field != FilterField::Stuck)
        skipSpaces();
    if (isComparison)
        readComparison(clause, name);
    else
        readName(clause, name);
    return true;
}

void FilterParser::readText(FilterClause& clause, bool isFirst)
{
    static const QRegularExpression unknownField(
        QStringLiteral(R"([a-z_]+[<>]|[A-Za-z_]+(?:\s*[<>]=?\s*[0-9.]|\s+(?:[<>=!]=|[<>=])\s|==[^\s=]))"));
    static const QRegularExpression joined(
        QStringLiteral(R"(\A(?:[<>]|[=!]=?\z|[&,;()]+\z|[-(](?:key|holder|state|family|mode|stuck):))"
                       R"(|(?:ttl|held|renewals|waiters|missed)[<>]|[,;&|](?:holder|state|family|mode|stuck):)"),
        QRegularExpression::CaseInsensitiveOption);
    if (const QRegularExpressionMatch match = matchHere(unknownField); match.hasMatch()) {
        m_at = match.capturedEnd();
        clause.value = readWord();
        clause.error = FilterSyntaxText::tr("unknown field; you can compare ttl, held, renewals, waiters, missed or "
                                            "db. To search for text, enclose it in double quotes");
        return;
    }
    clause.value = readValue(clause);
    if (clause.value.startsWith(u'"'))
        return;
    const bool isAlone = isFirst && !hasMore();
    if (!isAlone && isFilterOr(clause.value))
        clause.error = FilterSyntaxText::tr("'or' is not supported; a lock must match all terms of the filter");
    else if (isFilterNot(clause.value) && hasMore())
        clause.error = FilterSyntaxText::tr("to negate a term, put ! directly in front of it");
    else if (clause.value.isEmpty() || clause.value.contains(joined) || (!isAlone && isFilterAnd(clause.value)))
        clause.error = FilterSyntaxText::tr(
            "this is not a valid term. Separate terms with spaces. To search for text, enclose it in double quotes");
}

FilterClause FilterParser::readClause(bool isFirst)
{
    FilterClause clause;
    const qsizetype begin = m_at;
    clause.isNegated = m_text[m_at] == u'!';
    m_at += clause.isNegated ? 1 : 0;
    if (!readCondition(clause))
        readText(clause, isFirst);
    clause.text = m_text.sliced(begin, m_at - begin).trimmed();
    if (clause.error.isEmpty() && hasMore() && (clause.text.endsWith(u',') || clause.text.endsWith(u';')))
        clause.error = FilterSyntaxText::tr("use only spaces to separate terms");
    if (!clause.error.isEmpty())
        clause.error
            = QStringLiteral("'%1': %2").arg(displayText(clause.text.toUtf8(), longestQuotedTerm), clause.error);
    return clause;
}

QList<FilterClause> FilterParser::parse()
{
    QList<FilterClause> clauses;
    for (skipSpaces(); m_at < m_text.size(); skipSpaces()) {
        const qsizetype begin = m_at;
        if (!clauses.isEmpty() && isFilterAnd(readWord()) && hasMore())
            skipSpaces();
        else
            m_at = begin;
        clauses += readClause(clauses.isEmpty());
    }
    return clauses;
}

bool hasFilterSyntaxError(const QString& text)
{
    return std::ranges::any_of(parseFilterClauses(text),
        [](const FilterClause& clause) { return !clause.error.isEmpty() && !clause.isUnknownName; });
}

/// The word with its text in quotes; `key:` and `holder:` stay in front.
QString quotedFilterWord(const QString& word)
{
    static const QRegularExpression parts(QStringLiteral(R"(\A(!?(?:(?:key|holder|owner|token|host):=?)?)(.+)\z)"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = parts.match(word);
    QString text = match.captured(2);
    text.replace(u'\\', QStringLiteral("\\\\")).replace(u'"', QStringLiteral("\\\""));
    return match.captured(1) + u'"' + text + u'"';
}

} // namespace

QList<FilterClause> parseFilterClauses(const QString& text) { return FilterParser(text).parse(); }

QString upgradedFilter(const QString& stored)
{
    if (!hasFilterSyntaxError(stored))
        return stored;
    static const QRegularExpression operatorFirst(QStringLiteral("\\A(?:!=|[:=<>\u2264\u2265\uFF1C\uFF1E])"));
    QStringList words = stored.simplified().split(u' ');
    for (QString& word : words) {
        // Whether a word is valid can depend on its neighbours, so each word is tried between two plain ones.
        const QString tried = QStringLiteral("x ") + word + QStringLiteral(" x");
        if (word.contains(operatorFirst) || hasFilterSyntaxError(tried) || parseFilterClauses(tried).size() != 3)
            word = quotedFilterWord(word);
    }
    return words.join(u' ');
}

} // namespace lockscope
