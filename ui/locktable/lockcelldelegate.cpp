// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/lockcelldelegate.h"

#include "common/locktext.h"
#include "common/style/shapepaint.h"
#include "locktable/lockcolumns.h"
#include "locktable/locktablemodel.h"
#include "locktable/recentchangepaint.h"
#include "locktable/widerowpaint.h"
#include "table/distincttext.h"

#include <QFontDatabase>
#include <QPainter>
#include <QTableView>

namespace lockscope {

namespace {

QPalette::ColorGroup colorGroup(const QStyleOptionViewItem& option)
{
    if (!(option.state & QStyle::State_Enabled))
        return QPalette::Disabled;
    return option.state & QStyle::State_Active ? QPalette::Normal : QPalette::Inactive;
}

Tone toneOfListRow(const ListRows& rows, int row)
{
    const LockRecord* lock = rows.recordAt(row);
    const bool isOwn = rows.pinned().contains(row);
    if (const LockEnding* ending = rows.ending(row))
        return isOwn && ending->how == LockEnd::Lost ? Tone::Danger : Tone::Neutral;
    if (isOwn && rows.pinned().isAtRisk(row))
        return Tone::Warning;
    return lock ? lockTone(*lock) : Tone::Neutral;
}

// The row of the keyboard's cursor is framed above and below, unless a click has just selected it.
void paintCurrentRow(QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex& index)
{
    const auto* view = qobject_cast<const QTableView*>(option.widget);
    if (!view || !view->hasFocus() || view->currentIndex().row() != index.row())
        return;
    if (option.state & QStyle::State_Selected && !view->window()->testAttribute(Qt::WA_KeyboardFocusChange))
        return;

    painter.setPen(currentColors().link);
    painter.drawLine(option.rect.topLeft(), option.rect.topRight());
    painter.drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
}

/// Shaping a text is slow, and busy locks bring new keys and tokens every second. For ASCII, shaping only adds kerning,
/// which the margin of a cell can absorb.
qreal quickTextWidth(const QString& text, const QFontMetricsF& metrics)
{
    qreal width = 0;
    for (const QChar character : text) {
        if (character > u'~' && character != u'\u2026')
            return metrics.horizontalAdvance(text);
        width += metrics.horizontalAdvance(character);
    }
    return width;
}

} // namespace

QFont LockCellDelegate::tokenFont(const QFont& like)
{
    static const QString family = QFontDatabase::systemFont(QFontDatabase::FixedFont).family();
    QFont font = like;
    font.setFamily(family);
    return font;
}

void LockCellDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const auto* model = static_cast<const LockTableModel*>(index.model());
    const LockRecord* lock = model->recordAt(index.row());
    painter->save();
    const bool isSelected = option.state & QStyle::State_Selected;
    const QPalette::ColorGroup group = colorGroup(option);
    const LockEnding* ending = model->ending(index.row());
    const bool isOwn = model->rows().pinned().contains(index.row());
    const Tone tone = toneOfListRow(model->rows(), index.row());
    if (isSelected)
        painter->fillRect(option.rect, option.palette.brush(group, QPalette::Highlight));
    if (isSelected && option.rect.left() == 0)
        paintSelectionBar(*painter, option.rect);
    paintCurrentRow(*painter, option, index);
    painter->setFont(option.font);
    if (!lock || model->isEvidenceCell(index)) {
        painter->restore();
        return;
    }
    if (!isSelected && !ending)
        paintCellCue(*painter, option.rect, LockColumn(index.column()), model->cue(index.row()));
    QColor text = option.palette.color(group, isSelected ? QPalette::HighlightedText : QPalette::Text);
    if (!isSelected && lock->state == LockState::Stale)
        text = currentColors().muted;
    const BriefRows::Row* brief = model->rows().briefAt(index.row());
    if (ending && !isOwn && !brief)
        painter->setOpacity(endedRowOpacity(std::chrono::duration_cast<Milliseconds>(model->now() - ending->at)));
    // A lock that ended is not held any longer.
    const SteadyTime time = ending ? ending->at : brief ? brief->at : model->now();
    const int indent = index.column() == int(LockColumn::Key) ? keyIndentOf(*model, index.row()) : 0;
    const QRect rect = option.rect.adjusted(margin + indent, 0, -margin, 0);
    const Cell cell { *lock, time, rect, text, tone, isSelected, ending, isOwn };
    painter->setPen(text);
    paintCell(*painter, option, index, cell);
    painter->restore();
}

void LockCellDelegate::paintCell(
    QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex& index, const Cell& cell) const
{
    const auto column = LockColumn(index.column());
    const bool isHolder = column == LockColumn::Owner;
    const bool isToken = column == LockColumn::Token;
    if (isToken && !cell.ending) // muted text that also fades would be unreadable
        painter.setPen(currentColors().muted);
    const auto* model = static_cast<const LockTableModel*>(index.model());
    const QString node = column == LockColumn::Node ? model->nodeName(cell.lock) : QString();
    const bool isFixedAge = column == LockColumn::Held && (cell.ending || model->rows().briefAt(index.row()));
    const QString text = isFixedAge ? index.data().toString() : listCellText(cell.lock, column, cell.now, node);
    const bool isName = isToken || isHolder || column == LockColumn::Key;
    drawCellText(
        painter, option, { text, cell.rect, lockColumnAlignment(column), isToken, isName ? index : QModelIndex() });
}

const QStringList& LockCellDelegate::visibleTexts(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    QStringList& texts = m_visibleTexts[index.column()];
    const auto* view = qobject_cast<const QTableView*>(option.widget);
    if (!view || !texts.isEmpty())
        return texts;

    const auto* model = static_cast<const LockTableModel*>(index.model());
    for (int row = std::max(view->rowAt(0), 0);
         row < model->rowCount() && view->rowViewportPosition(row) < view->viewport()->height(); ++row) {
        if (const LockRecord* lock = model->recordAt(row))
            texts += listCellText(*lock, LockColumn(index.column()), model->now());
    }
    return texts;
}

LockCellDelegate::LaidOutText& LockCellDelegate::laidOut(const TextKey& key) const
{
    if (LaidOutText* known = m_texts.object(key))
        return *known;

    const QFont font = key.isFixedWidth ? m_fixedFont : m_font.value_or(QFont());
    const QFontMetricsF metrics(font);
    auto* fresh = new LaidOutText;
    QString shown = key.text;
    if (!key.differences.isEmpty()) {
        const auto fits = [&](const QString& text) { return quickTextWidth(text, metrics) <= key.width; };
        const auto shortened = key.isHolder ? shortenedHolder : key.isFixedWidth ? shortenedToken : shortenedAround;
        shown = shortened(key.text, key.differences, fits);
    } else if (quickTextWidth(key.text, metrics) > key.width) {
        shown = metrics.elidedText(key.text, Qt::ElideRight, key.width);
    }

    fresh->isShortened = shown != key.text;
    fresh->text.setTextFormat(Qt::PlainText);
    fresh->text.setText(shown);
    m_texts.insert(key, fresh);
    return *fresh;
}

void LockCellDelegate::drawCellText(
    QPainter& painter, const QStyleOptionViewItem& option, const CellText& cellText) const
{
    if (m_font != option.font) {
        m_texts.clear();
        m_font = option.font;
        m_fixedFont = tokenFont(option.font);
    }
    const QFont& font = cellText.isFixedWidth ? m_fixedFont : *m_font;

    TextKey key { cellText.text, cellText.rect.width(), cellText.isFixedWidth };
    if (cellText.index.isValid() && laidOut(key).isShortened) {
        key.differences = differingPositions(key.text, visibleTexts(option, cellText.index));
        key.isHolder = cellText.index.column() == int(LockColumn::Owner);
        if (key.differences.isEmpty())
            key.differences = { key.text.size() }; // names usually end with their most specific part
    }
    const auto prepared = [this](const TextKey& wanted, const QFont& itsFont) {
        LaidOutText& shown = laidOut(wanted);
        if (!std::exchange(shown.isPrepared, true))
            shown.text.prepare({}, itsFont);
        return shown.text;
    };
    const QStaticText text = prepared(key, font);

    // The fonts differ in their ascent, so a token takes its baseline from a centered text in the row's font.
    const QStaticText centered = cellText.isFixedWidth ? prepared({ QStringLiteral("0"), key.width }, *m_font) : text;
    const qreal drop = cellText.isFixedWidth ? QFontMetricsF(*m_font).ascent() - QFontMetricsF(font).ascent() : 0;
    const int y = cellText.rect.top() + (cellText.rect.height() - centered.size().toSize().height()) / 2;

    const auto alignment = QStyle::visualAlignment(option.direction, cellText.alignment);
    const int width = text.size().toSize().width();
    const int x = alignment & Qt::AlignRight ? cellText.rect.right() + 1 - width : cellText.rect.left();
    painter.setFont(font);
    painter.drawStaticText(QPointF(x, y + drop), text);
}

QSize LockCellDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const int width = option.fontMetrics.averageCharWidth() * lockColumnSpec(LockColumn(index.column())).window.usual;
    return { width + 2 * margin, option.fontMetrics.height() + margin };
}

} // namespace lockscope
