// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/filterremarks.h"

#include "base/text/bytetext.h"
#include "base/text/closestword.h"
#include "locks/lockrecord.h"
#include "table/filtersyntax.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace lockscope {

namespace {

constexpr int longestRemarkWord = 40;

struct RemarkText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::FilterRemarks)
};

QStringList stateNames()
{
    QStringList names;
    for (int state = 0; state <= int(LockState::Minority); ++state)
        names += QString(lockStateName(LockState(state)));
    return names;
}

bool isMisspellingOf(const QString& word, const QString& field)
{
    for (qsizetype i = 1; i < word.size(); ++i) {
        QString swapped = word;
        std::swap(swapped[i - 1], swapped[i]);
        if (swapped == field)
            return true;
    }
    const int allowed = field.size() >= 6 && word.size() >= 5 && word.front() == field.front() ? 2 : 1;
    return wordDistance(QStringView(word), QStringView(field)) <= allowed;
}

QString remarkOnFieldName(const FilterClause& clause)
{
    static const QRegularExpression head(QStringLiteral(R"(\A([A-Za-z]{2,10}):)"));
    static const QStringList fields
        = QStringLiteral("key holder owner token host state family mode type stuck").split(u' ');
    // These words are common in key names and happen to resemble a field.
    static const QStringList ordinary = QStringLiteral("code cost folder header helper hold holiday hot lost mod model "
                                                       "most move node post stack stage stake stats stock")
                                            .split(u' ');
    const QString word = clause.field == FilterField::Text ? head.match(clause.value).captured(1).toLower() : QString();
    if (word.isEmpty() || !clause.error.isEmpty() || ordinary.contains(word))
        return {};
    for (const QString& field : fields) {
        if (isMisspellingOf(word, field))
            return RemarkText::tr("'%1:' is not a filter field. Did you mean '%2:'? To search for this text, enclose "
                                  "it in double quotes.")
                .arg(word, field);
    }
    return {};
}

QString remarkOn(const FilterClause& clause)
{
    if (!clause.error.isEmpty())
        return {};
    const QString shown = displayText(clause.text.mid(clause.isNegated ? 1 : 0).toUtf8(), longestRemarkWord);
    if ((clause.field == FilterField::Ttl || clause.field == FilterField::Held) && clause.value.back().isDigit())
        return RemarkText::tr("Without a unit, %1 means seconds. For minutes, use %1m.").arg(shown);
    const QString name = clause.field == FilterField::Text ? clause.value.toLower() : QString();
    if (name == QLatin1StringView("stuck"))
        return RemarkText::tr("'%1' is treated as text to search for in keys and holders. To show possibly stuck "
                              "locks, type stuck: (with the colon)")
            .arg(shown);
    const QStringList states = stateNames();
    if (states.contains(name))
        return RemarkText::tr(
            "'%1' is treated as text to search for in keys and holders. To filter by state, use state:%1")
            .arg(shown);
    return remarkOnFieldName(clause);
}

} // namespace

QString misspelledFieldRemark(const QString& text)
{
    for (const FilterClause& clause : parseFilterClauses(text)) {
        if (QString remark = remarkOnFieldName(clause); !remark.isEmpty())
            return remark;
    }
    return {};
}

QStringList filterRemarks(const QString& text)
{
    QStringList remarks;
    for (const FilterClause& clause : parseFilterClauses(text)) {
        if (const QString remark = remarkOn(clause); !remark.isEmpty())
            remarks += remark;
    }
    return remarks;
}

} // namespace lockscope
