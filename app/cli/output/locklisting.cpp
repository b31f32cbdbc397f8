// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/locklisting.h"

#include "assessment/assessment.h"
#include "assessment/assessmenttext.h"
#include "assessment/card/cardsentences.h"
#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "locks/verdict.h"
#include "reports/cardlines.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

/// What a narrow terminal gives up, in order: a column and its remaining width, or 0 to hide it. The key comes last.
constexpr std::pair<LockColumn, int> lockTableCuts[] = { { LockColumn::Token, 16 }, { LockColumn::Rhythm, 0 },
    { LockColumn::Owner, 24 }, { LockColumn::Key, 48 }, { LockColumn::Owner, 14 }, { LockColumn::Token, 10 },
    { LockColumn::Key, 32 }, { LockColumn::Family, 0 }, { LockColumn::Token, 0 }, { LockColumn::Owner, 0 },
    { LockColumn::Node, 15 }, { LockColumn::Rhythm, 14 }, { LockColumn::Key, 16 }, { LockColumn::Node, 0 },
    { LockColumn::Held, 0 }, { LockColumn::State, 0 }, { LockColumn::Key, 6 } };

/// The database and node are shown only if there are several.
std::vector<LockColumn> defaultColumns(const WatchStatus& status)
{
    std::vector<LockColumn> columns { LockColumn::State, LockColumn::Key, LockColumn::Family, LockColumn::Token,
        LockColumn::Owner, LockColumn::Remaining, LockColumn::Held };
    if (status.databases.size() > 1)
        columns.push_back(LockColumn::Database);
    if (status.memberCount() > 1 && status.quorum == 0)
        columns.push_back(LockColumn::Node);
    return columns;
}

TextTable::Row titleRow(const std::vector<LockColumn>& columns, const TerminalStyle& style)
{
    TextTable::Row titles;
    for (const LockColumn column : columns)
        titles.push_back(columnTitle(column, style.isTerminal));
    return titles;
}

Tone toneOfLock(const LockRecord& lock)
{
    constexpr int lowestCriticalRank = 70;
    const int rank = stuckScore(lock);
    return rank >= lowestCriticalRank ? Tone::Critical : rank > 0 ? Tone::Warning : Tone::Plain;
}

/// The card without what is unknown, and without the age and the token, which the row has.
QStringList suspectCardLines(const LockRecord& lock, SteadyTime now)
{
    LockCard card = lockCard(lock, { .now = now });
    card.fact(CardFact::Token) = {};
    if (card.fact(CardFact::HeldFor).note.isEmpty())
        card.fact(CardFact::HeldFor) = {};
    for (CardValue& value : card.facts) {
        if (value.certainty == ValueCertainty::Unknown && value.note.isEmpty())
            value = {};
    }

    QStringList texts { cardVerdictText(card) };
    for (const QList<CardLine> lines = cardFactLines(card) + cardEvidenceLines(card, CardDetail::Brief);
         const CardLine& line : lines)
        texts += line.label.isEmpty() ? line.text : Cli::tr("%1: %2").arg(line.label, line.text);
    return texts;
}

} // namespace

LockListing::LockListing(const LockSnapshot& snapshot, const TerminalStyle& style, TextTable::Writer write)
    : m_snapshot(snapshot)
    , m_style(style)
    , m_write(std::move(write))
{
}

TextTable LockListing::table(const std::vector<LockColumn>& columns, bool mayHide) const
{
    std::vector<TextTable::Column> shapes;
    shapes.reserve(columns.size());
    for (const LockColumn column : columns)
        shapes.push_back(
            { column == LockColumn::Remaining || column == LockColumn::Held || column == LockColumn::Database });
    std::vector<TextTable::Cut> cuts;
    // Random tokens name no owner. The token is then all that identifies a holder, so an empty column of owners goes
    // first, and a mostly empty one before the tokens.
    const auto owner = std::ranges::find(columns, LockColumn::Owner);
    const auto hasOwner
        = [this](const LockRecord& lock) { return !row(lock, { LockColumn::Owner }).front().isEmpty(); };
    const bool mayHideOwner = mayHide && m_style.width > 0 && owner != columns.end();
    const qsizetype owners = mayHideOwner ? std::ranges::count_if(m_snapshot.locks, hasOwner) : 0;
    if (mayHideOwner && owners == 0)
        cuts.push_back({ size_t(owner - columns.begin()), 0 });
    for (const auto& [column, narrowest] : lockTableCuts) {
        if (mayHideOwner && column == LockColumn::Token && narrowest == 0 && owners * 2 < std::ssize(m_snapshot.locks))
            cuts.push_back({ size_t(owner - columns.begin()), 0 });
        const auto found = std::ranges::find(columns, column);
        if (found != columns.end() && (mayHide || narrowest > 0))
            cuts.push_back({ size_t(found - columns.begin()), narrowest });
    }
    TextTable made(std::move(shapes), m_write);
    made.fitTo(m_style, std::move(cuts));
    return made;
}

TextTable::Row LockListing::row(const LockRecord& lock, const std::vector<LockColumn>& columns) const
{
    TextTable::Row cells;
    for (const LockColumn column : columns)
        cells.push_back(columnText(lock, column, m_snapshot.status, m_snapshot.takenAt));
    return cells;
}

void LockListing::writeTable(const std::vector<LockColumn>& chosen) const
{
    const std::vector<LockColumn> columns = chosen.empty() ? defaultColumns(m_snapshot.status) : chosen;
    TextTable locks = table(columns, chosen.empty());
    locks.add(titleRow(columns, m_style), Tone::Heading);
    for (const LockRecord& lock : m_snapshot.locks) {
        if (!isPossible(lock))
            locks.add(row(lock, columns), toneOfLock(lock));
    }
    locks.flush();
    writePossible();
}

void LockListing::writeTabbed(const std::vector<LockColumn>& columns, bool withTitles) const
{
    constexpr qsizetype pieceSize = 64 * 1024;
    QString text;
    const auto line = [&](auto cellOf) {
        for (size_t i = 0; i < columns.size(); ++i)
            text += (i > 0 ? QStringLiteral("\t") : QString()) + cellOf(columns[i]);
        text += QLatin1Char('\n');
        if (text.size() > pieceSize)
            m_write(std::exchange(text, {}).toUtf8());
    };
    if (withTitles)
        line([](LockColumn column) -> QString { return columnTitle(column, false); });
    for (const LockRecord& lock : m_snapshot.locks)
        line([&](LockColumn column) -> QString {
            // These lines have no second table for possible locks.
            if (column == LockColumn::State && isPossible(lock))
                return QStringLiteral("possible");
            return column == LockColumn::Key  ? displayText(lock.key)
                : column == LockColumn::Token ? displayText(lock.token)
                                              : columnText(lock, column, m_snapshot.status, m_snapshot.takenAt);
        });
    m_write(text.toUtf8());
}

/// The reason for doubt is a sentence, so a terminal shows it below the row instead of in the last column.
void LockListing::writePossible() const
{
    std::vector<LockColumn> columns { LockColumn::Key, LockColumn::Token, LockColumn::Remaining };
    if (m_snapshot.status.databases.size() > 1)
        columns.push_back(LockColumn::Database);
    std::vector<TextTable::Row> rows;
    for (const LockRecord& record : m_snapshot.locks) {
        if (isPossible(record))
            rows.emplace_back(row(record, columns)).push_back(doubtText(record));
    }
    if (rows.empty())
        return;
    std::ranges::sort(rows);
    const bool hasReasonColumn = m_style.width == 0;
    TextTable::Row titles = titleRow(columns, m_style);
    if (hasReasonColumn) {
        titles.push_back(Cli::tr("WHY IT MAY BE NONE"));
        columns.push_back(LockColumn::Owner);
    }
    m_write('\n' + Cli::tr("Possible locks:").toUtf8() + '\n');
    TextTable possible = table(columns, true);
    possible.add(std::move(titles), Tone::Heading);
    for (TextTable::Row& cells : rows) {
        const QStringList reason = hasReasonColumn ? QStringList() : QStringList { cells.back() };
        cells.resize(columns.size());
        possible.add(std::move(cells), Tone::Plain, reason);
    }
    possible.flush();
}

void LockListing::writeSuspects(bool withTitles) const
{
    const std::vector<LockColumn> columns { LockColumn::Suspicion, LockColumn::Key, LockColumn::Family,
        LockColumn::Token, LockColumn::Held, LockColumn::Rhythm };
    TextTable suspects = table(columns, true);
    if (withTitles && !m_snapshot.locks.empty())
        suspects.add(titleRow(columns, m_style), Tone::Heading);

    LockCellStyle cellStyle = textCellStyle();
    if (m_style.width == 0)
        cellStyle.longestKey = cellStyle.longestHolder = 0;
    for (const LockRecord& lock : m_snapshot.locks) {
        TextTable::Row cells;
        for (const LockColumn column : columns)
            cells.push_back(
                lockCell(lock, column, cellStyle, m_snapshot.takenAt, m_snapshot.status.nodeName(lock.node)));
        suspects.add(std::move(cells), toneOfLock(lock), suspectCardLines(lock, m_snapshot.takenAt));
    }
    suspects.flush();
}

} // namespace lockscope::cli
