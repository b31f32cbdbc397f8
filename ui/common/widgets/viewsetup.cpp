// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/viewsetup.h"

#include "common/style/stylemetrics.h"

#include <QEvent>
#include <QHeaderView>
#include <QScrollArea>
#include <QTableView>
#include <QToolButton>
#include <QTreeWidget>

#include <algorithm>

namespace lockscope {

namespace {

class WheelGuard final : public QObject {
public:
    using QObject::QObject;
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        const auto* field = qobject_cast<QWidget*>(watched);
        if (event->type() != QEvent::Wheel || !field || field->hasFocus())
            return false;
        event->ignore();
        return true;
    }
};

} // namespace

void keepFromWheel(QWidget* field)
{
    field->setFocusPolicy(Qt::StrongFocus);
    field->installEventFilter(new WheelGuard(field));
}

void setUpList(QTreeWidget* list, const QString& name, const QStringList& headers)
{
    list->setAccessibleName(name);
    list->setHeaderLabels(headers);
    list->setRootIsDecorated(false);
    list->setUniformRowHeights(true);
    // A column that fits its contents is measured again after every change, by default in 1,000 rows.
    constexpr int measuredRows = 100;
    list->header()->setResizeContentsPrecision(measuredRows);
}

void setUpTable(QTableView* table, int padding)
{
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setShowGrid(false);
    table->setWordWrap(false);
    table->setTabKeyNavigation(false);
    table->verticalHeader()->hide();
    table->verticalHeader()->setDefaultSectionSize(
        std::max(rowHeightFor(table->fontMetrics()), table->fontMetrics().height() + padding));
    table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    table->horizontalHeader()->setHighlightSections(false);
}

void setUpScrolling(QScrollArea* area, const QString& name)
{
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setAccessibleName(name);
}

void setUpFold(QToolButton* button, const QString& text, QWidget* content)
{
    button->setText(text);
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    const auto fold = [button, content](bool isOpen) {
        button->setArrowType(isOpen ? Qt::DownArrow : Qt::RightArrow);
        if (content)
            content->setVisible(isOpen);
    };
    QObject::connect(button, &QToolButton::toggled, button, fold);
    fold(false);
}

} // namespace lockscope
