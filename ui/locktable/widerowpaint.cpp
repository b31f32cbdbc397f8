// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/widerowpaint.h"

#include "common/figure.h"
#include "common/style/icons.h"
#include "common/widgets/labels.h"
#include "locktable/countdowndelegate.h"
#include "locktable/grouprows.h"
#include "locktable/lockcelldelegate.h"
#include "locktable/locktablemodel.h"

#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int wideRowMargin = LockCellDelegate::margin;
constexpr int groupIndent = 16;
constexpr int groupNoteGap = 14;

void paintWideRowText(
    QPainter& painter, const QRect& area, const QString& text, const QColor& color, Qt::TextElideMode mode)
{
    painter.setPen(color);
    painter.drawText(area, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
        painter.fontMetrics().elidedText(text, mode, area.width()));
}

void paintGroupArrow(QPainter& painter, const QRect& area, bool isExpanded, const QColor& color)
{
    const QPolygonF shape
        = isExpanded ? QPolygonF({ { -4, -2 }, { 4, -2 }, { 0, 3 } }) : QPolygonF({ { -2, -4 }, { 3, 0 }, { -2, 4 } });
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(shape.translated(QRectF(area).center()));
    painter.setRenderHint(QPainter::Antialiasing, false);
}

QRect groupCellText(const WideRow& row, LockColumn column)
{
    const QRect cell = row.cellOf(column);
    return cell.isEmpty() ? cell : cell.adjusted(wideRowMargin, 0, -wideRowMargin, 0);
}

QColor groupToneColor(std::optional<Tone> tone, const QColor& usual)
{
    return tone == Tone::Warning || tone == Tone::Danger ? currentColors().tone(*tone) : usual;
}

/// Paints the row of one group or holder.
class GroupRowPainter {
public:
    GroupRowPainter(QPainter& painter, const WideRow& row, const LockTableModel& model, const ListSection& section)
        : m_painter(painter)
        , m_row(row)
        , m_model(model)
        , m_groups(model.groupRows())
        , m_section(section)
    {
    }

    void paint() const
    {
        if (isExposed(LockColumn::State) || isExposed(LockColumn::Key) || isExposed(LockColumn::Owner)
            || isExposed(LockColumn::Token))
            paintWords();
        for (const LockColumn column : { LockColumn::Held, LockColumn::Remaining, LockColumn::Waiters }) {
            if (isExposed(column))
                paintNumber(column);
        }
    }

private:
    [[nodiscard]] bool isExposed(LockColumn column) const { return m_row.exposed.intersects(m_row.cellOf(column)); }
    [[nodiscard]] int widthOf(const QString& text) const { return m_painter.fontMetrics().horizontalAdvance(text) + 1; }

    /// `area` with the cell of `column`, if that follows at once.
    [[nodiscard]] QRect extendedBy(QRect area, LockColumn column) const
    {
        if (const QRect cell = groupCellText(m_row, column); cell.left() - area.right() == 2 * wideRowMargin + 1)
            area.setRight(cell.right());
        return area;
    }

    void paintWords() const
    {
        const ThemeColors& colors = currentColors();
        const bool isFree = m_section.held == 0;

        // A count is never cut, so it pushes the name aside.
        QRect title = groupCellText(m_row, LockColumn::Key);
        if (QRect state = groupCellText(m_row, LockColumn::State); !state.isEmpty()) {
            const QString text = m_groups.state(m_section);
            state.setWidth(std::max(state.width(), widthOf(text)));
            paintWideRowText(m_painter, state, text,
                groupToneColor(m_groups.tone(m_section), isFree ? colors.muted : colors.text), Qt::ElideNone);
            if (state.left() < title.left() && state.right() >= title.left())
                title.setLeft(state.right() + wideRowMargin);
        }

        // A group has no token, and a dash is worth less than a note.
        const QString holder = m_groups.figure(m_section, LockColumn::Owner, m_model.now());
        const QString name = m_groups.name(m_section);
        const QString note = m_groups.note(m_section);
        const bool needsRoom = groupIndent + widthOf(name) * 11 / 10 + groupNoteGap + widthOf(note) > title.width();
        if (needsRoom && !m_section.group.isHolder() && (holder.isEmpty() || holder == unknownFigure())) {
            title = extendedBy(extendedBy(title, LockColumn::Owner), LockColumn::Token);
        } else if (const QRect cell = groupCellText(m_row, LockColumn::Owner); !cell.isEmpty()) {
            paintWideRowText(m_painter, extendedBy(cell, LockColumn::Token), holder,
                m_section.group.isHolder() ? colors.muted : colors.text, Qt::ElideRight);
        }
        paintTitle(title, name, note);
    }

    void paintTitle(QRect title, const QString& name, QString note) const
    {
        const ThemeColors& colors = currentColors();
        if (!m_section.isPlain) {
            const QRect arrow(title.topLeft(), QSize(groupIndent / 2, title.height()));
            paintGroupArrow(m_painter, arrow, m_section.isExpanded, colors.muted);
        }
        title.setLeft(title.left() + groupIndent);

        // The note of a holder begins with its count, and the counts form a column. Its verdict is whole or absent.
        const bool isHolder = m_section.group.isHolder();
        if (isHolder) {
            const QString separator = QStringLiteral(" \u00b7 ");
            const QString count = note.section(separator, 0, 0);
            m_painter.setPen(colors.text);
            m_painter.drawText(title, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, count);
            title.setRight(title.right() - widthOf(count) - wideRowMargin);

            note = note.section(separator, 1);
            if (widthOf(name) + groupNoteGap + widthOf(note) > title.width())
                note.clear();
        }

        // A long name leaves the note a third of the room.
        const int leftToNote = note.isEmpty() ? 0 : std::min(widthOf(note) + groupNoteGap, title.width() / 3);

        const QFont font = m_painter.font();
        m_painter.setFont(boldFont(font, !m_section.isPlain && !isHolder));
        const int nameWidth = std::max(std::min(widthOf(name), title.width() - leftToNote), 0);
        paintWideRowText(m_painter, { title.topLeft(), QSize(nameWidth, title.height()) }, name,
            m_section.isPlain && m_section.held == 0 ? colors.muted : colors.text, Qt::ElideMiddle);
        m_painter.setFont(font);

        paintWideRowText(m_painter, title.adjusted(nameWidth + groupNoteGap, 0, 0, 0), note,
            groupToneColor(m_groups.noteTone(m_section), isHolder ? colors.text : colors.muted), Qt::ElideRight);
    }

    void paintNumber(LockColumn column) const
    {
        QRect cell = groupCellText(m_row, column);
        const QString text = m_groups.figure(m_section, column, m_model.now());
        if (column == LockColumn::Remaining && !text.isEmpty()) {
            const SharedLock soonest = m_model.rows().sections().figuresOf(m_section).soonest;
            const int label = std::max(CountdownDelegate::labelWidth(m_painter.fontMetrics()), widthOf(text));
            paintCountdownBar(m_painter, countdownGeometry(*soonest, cell, label, m_model.now()),
                groupToneColor(m_groups.tone(m_section), currentColors().info));
        }

        cell.setLeft(cell.left() - wideRowMargin);
        m_painter.setPen(currentColors().text);
        m_painter.drawText(cell, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine,
            m_painter.fontMetrics().elidedText(text, Qt::ElideRight, cell.width()));
    }

    QPainter& m_painter;
    const WideRow& m_row;
    const LockTableModel& m_model;
    const GroupRows& m_groups;
    const ListSection& m_section;
};

/// A lock with a name of its own has its note after its key, as far as there is room.
void paintNoteOfLock(QPainter& painter, const WideRow& area, const LockTableModel& model, int row)
{
    const ListSection& section = *model.rows().sections().sectionAt(row);
    const QString note = model.groupRows().note(section);
    if (note.isEmpty())
        return;

    const QString key = model.index(row, int(LockColumn::Key)).data().toString();
    const int taken = groupIndent + painter.fontMetrics().horizontalAdvance(key) + groupNoteGap;
    const QRect room = groupCellText(area, LockColumn::Key).adjusted(taken, 0, 0, 0);

    // The first letters of a note say nothing.
    const QString separator = QStringLiteral(" \u00b7 ");
    QStringList parts = note.split(separator);
    while (!parts.isEmpty() && painter.fontMetrics().horizontalAdvance(parts.join(separator)) > room.width())
        parts.removeLast();
    paintWideRowText(painter, room, parts.join(separator),
        groupToneColor(model.groupRows().noteTone(section), currentColors().muted), Qt::ElideNone);
}

void paintMatchRow(QPainter& painter, const QRect& rect, const ExtraRow& match, bool isSelected)
{
    constexpr int iconSize = 14;
    const QColor color = isSelected ? currentColors().text : currentColors().muted;
    painter.drawPixmap(rect.left() + wideRowMargin, rect.top() + (rect.height() - iconSize) / 2,
        tintedPixmap(match.match.exists ? QStringLiteral("search") : QStringLiteral("history"), color, iconSize,
            painter.device()->devicePixelRatioF()));
    paintWideRowText(painter, rect.adjusted(wideRowMargin + LockCellDelegate::glyphSpace, 0, -wideRowMargin, 0),
        match.text, color, Qt::ElideMiddle);
}

} // namespace

QRect groupArrowRect(const QRect& keyCell)
{
    return { keyCell.topLeft(), QSize(wideRowMargin + groupIndent, keyCell.height()) };
}

int keyIndentOf(const LockTableModel& model, int row)
{
    if (!model.rows().sections().isGrouped())
        return 0;

    const ListSection* section = model.rows().sections().sectionAt(row);
    return section && section->hasOwnRow && section->row != row ? 2 * groupIndent : groupIndent;
}

void paintWideRow(QPainter& painter, const WideRow& area, const LockTableModel& model, int row)
{
    const ListRows& rows = model.rows();
    if (rows.groupAt(row))
        return GroupRowPainter(painter, area, model, *rows.groupAt(row)).paint();

    const ExtraRow* extra = rows.extraAt(row);
    if (extra && extra->kind == ExtraRow::Kind::Match && !model.recordAt(row))
        return paintMatchRow(painter, area.rect, *extra, area.isSelected);

    const ListSection* section = rows.sections().sectionAt(row);
    if (!section || !area.exposed.intersects(area.cellOf(LockColumn::Key)))
        return;
    if (rows.restAt(row)) {
        const QRect text = groupCellText(area, LockColumn::Key).adjusted(keyIndentOf(model, row), 0, 0, 0);
        paintWideRowText(painter, text, model.groupRows().rest(*section), currentColors().link, Qt::ElideNone);
    } else if (section->isPlain && !model.isGhost(row)) {
        paintNoteOfLock(painter, area, model, row);
    }
}

} // namespace lockscope
