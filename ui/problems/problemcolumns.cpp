// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemcolumns.h"

#include "common/style/characterwidth.h"
#include "common/style/icons.h"
#include "common/widgets/messagestrip.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr int problemRowMargin = 8;
constexpr int problemColumnGap = 16;
constexpr int problemWordGap = 6;
constexpr int problemBadgeIconSize = 14;
constexpr int problemBadgeTextLeft = problemBadgeIconSize + 11;
constexpr int problemBadgeExtra = problemBadgeTextLeft + 8;
constexpr int problemButtonExtra = 20;
// Least widths in characters, which keep the columns still while their numbers change.
constexpr int leastVerdictCharacters = 14;
constexpr int leastButtonCharacters = 15;
constexpr int leastProblemKeyCharacters = 20;
constexpr int usualWhoCharacters = 30;
constexpr int usualHowLongCharacters = 36;

QString problemNoteText(const CardRow& row)
{
    const bool needsSeparator = !row.howLong.isEmpty() && !row.howLongNote.isEmpty();
    return needsSeparator ? QString(u"\u00b7 " + row.howLongNote) : row.howLongNote;
}

void paintProblemBox(QPainter& painter, const QRect& box, const QColor& ground, const QColor& border)
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(border);
    painter.setBrush(ground);
    painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setRenderHint(QPainter::Antialiasing, false);
}

void paintProblemBadge(QPainter& painter, const QRect& text, Tone tone)
{
    const ThemeColors& colors = currentColors();
    const QRect badge = text.adjusted(-problemBadgeTextLeft, 4, problemBadgeExtra - problemBadgeTextLeft, -4);
    paintProblemBox(painter, badge, colors.ground(tone), colors.ground(tone));

    const QString icon = tone == Tone::Neutral ? QStringLiteral("info") : toneIcon(tone);
    painter.drawPixmap(badge.left() + 6, badge.top() + (badge.height() - problemBadgeIconSize) / 2,
        tintedPixmap(icon, colors.tone(tone), problemBadgeIconSize, painter.device()->devicePixelRatioF()));
}

} // namespace

ProblemColumns::ProblemColumns(const QList<const ProblemCells*>& rows, const QFont& font, int width)
    : m_font(font)
{
    const int character = characterWidth(QFontMetrics(font));
    int verdict = leastVerdictCharacters * character;
    int button = leastButtonCharacters * character;
    int wholeKeys = 0;
    int count = 0;
    int withNotes = 0;
    for (const ProblemCells* cells : rows) {
        verdict = std::max(verdict, widthOf(cells->verdict));
        if (cells->subject.isEmpty())
            continue; // the text of the fold line spans the other columns

        const int howLong = widthOf(cells->row.howLong) + problemColumnGap;
        button = std::max(button, widthOf(cells->buttonText));
        count = std::max(count, widthOf(cells->count));
        wholeKeys = std::max(wholeKeys, widthOf(cells->subject, Label::Style::Key) + widthOf(cells->count));
        m_who = std::max(m_who, widthOf(cells->row.who) + problemColumnGap);
        m_howLong = std::max(m_howLong, howLong);
        withNotes = std::max(withNotes, howLong + problemWordGap + widthOf(problemNoteText(cells->row)));
    }
    m_verdict = verdict + problemBadgeExtra + problemColumnGap;
    m_button = button + problemButtonExtra;

    const int room = width - 2 * problemRowMargin - m_verdict - m_button;
    const int wantedLocks = wholeKeys + problemWordGap + problemColumnGap;
    const int leastLocks = std::min(wantedLocks, leastProblemKeyCharacters * character + count + problemColumnGap);
    m_showsNotes = wantedLocks + m_who + withNotes <= room;
    if (m_showsNotes)
        m_howLong = withNotes;
    if (leastLocks + m_who + m_howLong > room)
        m_howLong = 0;
    if (leastLocks + m_who > room)
        m_who = 0;

    const int steadyWho = std::max(m_who, usualWhoCharacters * character);
    const int steadyHowLong = std::max(m_howLong, usualHowLongCharacters * character);
    if (m_showsNotes && wantedLocks + steadyWho + steadyHowLong <= room) {
        m_who = steadyWho;
        m_howLong = steadyHowLong;
    }
    m_locks = room - m_who - m_howLong;
}

QFont ProblemColumns::fontOf(Label::Style style) const
{
    QFont font = m_font;
    font.setBold(style == Label::Style::Key);
    return font;
}

int ProblemColumns::widthOf(const QString& text, Label::Style style) const
{
    // The advance is rounded, and a text that lacks a fraction of a pixel is elided.
    return text.isEmpty() ? 0 : QFontMetrics(fontOf(style)).horizontalAdvance(text) + 1;
}

QRect ProblemColumns::buttonRect(const QRect& line) const
{
    return { line.right() + 1 - problemRowMargin - m_button, line.top() + 3, m_button, line.height() - 6 };
}

QList<ProblemColumns::Label> ProblemColumns::labels(
    const ProblemCells& cells, const QRect& line, const QString& link) const
{
    using Style = Label::Style;
    QList<Label> all;
    // Returns where the next word of the cell begins.
    const auto add = [&](const QString& text, Style style, int left, int right) {
        const int width = std::min(widthOf(text, style), right - left);
        if (width > 0)
            all.append({ text, QRect(left, line.top(), width, line.height()), style });
        return width > 0 ? left + width + problemWordGap : left;
    };

    const int locks = line.left() + problemRowMargin + m_verdict;
    const int who = locks + m_locks;
    const int howLong = who + m_who;
    add(cells.verdict, Style::Verdict, locks - m_verdict + problemBadgeTextLeft, locks);
    if (cells.subject.isEmpty()) {
        const int end = line.right() - problemRowMargin;
        add(link, Style::Link, add(cells.count, Style::Muted, locks, end - widthOf(link) - problemWordGap), end);
        return all;
    }

    const int keyEnd = who - problemColumnGap - widthOf(cells.count);
    add(cells.count, Style::Muted, add(cells.subject, Style::Key, locks, keyEnd), who);
    add(cells.row.who, Style::Plain, who, howLong);
    const int note = add(cells.row.howLong, Style::Plain, howLong, howLong + m_howLong);
    if (m_showsNotes)
        add(problemNoteText(cells.row), Style::Muted, note, howLong + m_howLong);
    if (cells.button != ProblemButton::None)
        all.append({ cells.buttonText, buttonRect(line), Style::Button });
    return all;
}

void ProblemColumns::paint(QPainter& painter, const QList<Label>& labels, Tone tone, bool isDestructive) const
{
    using Style = Label::Style;
    const ThemeColors& colors = currentColors();
    for (const Label& label : labels) {
        QColor color = label.style == Style::Muted || tone == Tone::Neutral ? colors.muted : colors.text;
        if (label.style == Style::Verdict) {
            paintProblemBadge(painter, label.rect, tone);
            color = colors.tone(tone);
        } else if (label.style == Style::Button) {
            paintProblemBox(painter, label.rect, colors.base, colors.border);
            color = isDestructive ? colors.danger : colors.text;
        } else if (label.style == Style::Link) {
            color = colors.link;
        }

        painter.setFont(fontOf(label.style));
        painter.setPen(color);
        const Qt::Alignment alignment = label.style == Style::Button ? Qt::AlignHCenter : Qt::AlignLeft;
        painter.drawText(label.rect, int(alignment | Qt::AlignVCenter) | Qt::TextSingleLine,
            painter.fontMetrics().elidedText(label.text, Qt::ElideMiddle, label.rect.width()));
    }
}

} // namespace lockscope
