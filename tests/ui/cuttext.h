// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/widgets/badge.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/formarea.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/shortening.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QDialog>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QToolButton>

#include <typeinfo>

// Finds text that does not fit, apart from that in the widgets and columns that shortening.h has marked.
namespace lockscope {

namespace cuttext {

/// The least room around a text whose painter does not tell its size, in pixels.
inline constexpr int leastPadding = 4;

/// `ForceReleaseDialog/QLabel missingEntry`: the nearest of our classes, then the widget.
inline QString nameOf(const QWidget& widget)
{
    const auto classOf = [](const QWidget& one) { return QString::fromLatin1(one.metaObject()->className()); };
    const QWidget* owner = widget.parentWidget();
    while (owner && !classOf(*owner).contains(u"::"))
        owner = owner->parentWidget();
    const QString path = (owner ? classOf(*owner) : QString()) + u'/' + classOf(widget) + u' ' + widget.objectName();
    return path.trimmed().remove(QStringLiteral("lockscope::"));
}

/// Empty for a widget that draws no text of its own.
inline QString textOf(const QWidget& widget)
{
    if (const auto* tool = qobject_cast<const QToolButton*>(&widget)) {
        const bool hasPicture = !tool->icon().isNull() || tool->arrowType() != Qt::NoArrow;
        return hasPicture && tool->toolButtonStyle() == Qt::ToolButtonIconOnly ? QString() : tool->text();
    }
    if (qobject_cast<const QLabel*>(&widget) || qobject_cast<const QAbstractButton*>(&widget))
        return widget.property("text").toString();
    if (const auto* box = qobject_cast<const QComboBox*>(&widget))
        return box->isEditable() ? QString() : box->currentText();
    if (const auto* badge = qobject_cast<const Badge*>(&widget))
        return badge->text();
    const auto* line = qobject_cast<const ElidedLabel*>(&widget);
    return line ? line->text() : QString();
}

inline bool hasRoomForText(const QWidget& widget)
{
    if (const auto* label = qobject_cast<const QLabel*>(&widget); label && label->wordWrap())
        return label->heightForWidth(label->width()) <= label->height();

    const QSize text = widget.fontMetrics().size(Qt::TextShowMnemonic, textOf(widget));
    if (const auto* box = qobject_cast<const QComboBox*>(&widget)) {
        QStyleOptionComboBox option;
        option.initFrom(box);
        return text.width()
            <= box->style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, box).width();
    }
    // The size hint of a tool button includes room that it gives up without harm.
    const int needed = qobject_cast<const QToolButton*>(&widget) ? text.width() : widget.sizeHint().width();
    return needed <= widget.width() && widget.fontMetrics().height() <= widget.height();
}

/// Whether a parent hides a part that no scroll bar can bring into view.
inline bool isClippedByParent(const QWidget& widget)
{
    QRect rect = widget.rect();
    for (const QWidget* child = &widget; !child->isWindow(); child = child->parentWidget()) {
        const QWidget* parent = child->parentWidget();
        rect.translate(child->pos());
        if (const auto* area = qobject_cast<const QAbstractScrollArea*>(parent->parentWidget());
            area && area->viewport() == parent)
            return area->horizontalScrollBarPolicy() == Qt::ScrollBarAlwaysOff && rect.right() >= parent->width();
        if (!parent->rect().contains(rect))
            return true;
    }
    return false;
}

inline bool cellFits(const QAbstractItemView& view, const QModelIndex& index, const QRect& cell)
{
    const QAbstractItemDelegate& delegate = *view.itemDelegateForIndex(index);
    const QVariant font = index.data(Qt::FontRole);
    const QFontMetrics metrics(font.isValid() ? font.value<QFont>().resolve(view.font()) : view.font());
    const QString text = index.data().toString();
    if (cell.height() >= 2 * metrics.height()) // the row has grown to wrap its text
        return metrics.boundingRect(cell, Qt::TextWordWrap, text).height() <= cell.height();

    const bool isStandard = typeid(delegate) == typeid(QStyledItemDelegate);
    return (isStandard ? view.sizeHintForIndex(index).width() : metrics.horizontalAdvance(text) + leastPadding)
        <= cell.width();
}

/// The titles, and the cells on screen.
inline QStringList cutCellsOf(const QAbstractItemView& view)
{
    QStringList cut;
    const QHeaderView* header = columnHeaderOf(view);
    for (int column = 0; column < (header ? header->count() : 1); ++column) {
        if (header && header->isSectionHidden(column))
            continue;
        const QString title = header ? view.model()->headerData(column, Qt::Horizontal).toString() : QString();
        if (header && header->isVisible()
            && header->fontMetrics().size(0, title).width() + leastPadding > header->sectionSize(column))
            cut += QStringLiteral("title of column %1: %2").arg(column).arg(title);
        if (isShortenedColumn(view, column))
            continue;

        const int x = header ? header->sectionViewportPosition(column) + header->sectionSize(column) - 2 : 2;
        for (int y = 0; y < view.viewport()->height(); y += view.fontMetrics().height()) {
            const QModelIndex index = view.indexAt({ x, y });
            const bool hasText = index.column() == column && !index.data().toString().isEmpty();
            if (hasText && !cellFits(view, index, view.visualRect(index)))
                cut += QStringLiteral("column %1 (%2): %3").arg(column).arg(title, index.data().toString());
        }
    }
    return cut;
}

/// A dialog's form may scroll only if the screen is too low for it.
inline bool scrollsWithoutNeed(const FormArea& area)
{
    const QWidget& window = *area.window();
    const QSize whole = window.size() + QSize(0, area.verticalScrollBar()->maximum());
    return whole != window.size() && qobject_cast<const QDialog*>(&window) && fitToScreen(window, whole) == whole;
}

} // namespace cuttext

/// `widget: text` for each visible text of `window` that is cut.
inline QStringList cutTextsIn(const QWidget& window)
{
    using namespace cuttext;
    QStringList cut;
    for (const QList<QWidget*> widgets = window.findChildren<QWidget*>(); const QWidget* widget : widgets) {
        if (!widget->isVisible() || widget->window() != &window || isShortened(*widget))
            continue;

        QStringList texts;
        const auto* view = qobject_cast<const QAbstractItemView*>(widget);
        const auto* area = qobject_cast<const FormArea*>(widget);
        if (view && view->model() && !qobject_cast<const QHeaderView*>(view))
            texts = cutCellsOf(*view);
        else if (area && scrollsWithoutNeed(*area))
            texts += QStringLiteral("its last rows are out of sight");
        else if (!textOf(*widget).trimmed().isEmpty() && (!hasRoomForText(*widget) || isClippedByParent(*widget)))
            texts += textOf(*widget);

        for (const QString& text : std::as_const(texts))
            cut += nameOf(*widget) + u": " + text;
    }
    cut.removeDuplicates();
    return cut;
}

} // namespace lockscope
