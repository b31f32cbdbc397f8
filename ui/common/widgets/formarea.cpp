// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/formarea.h"

#include "common/widgets/screenroom.h"
#include "common/widgets/viewsetup.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QEvent>
#include <QLayout>
#include <QScreen>
#include <QScrollBar>
#include <QTimer>

#include <algorithm>

namespace lockscope {

FormArea::FormArea(QWidget* parent)
    : QScrollArea(parent)
{
    setUpScrolling(this, {});
    setFocusPolicy(Qt::NoFocus);
    // In the window from the beginning: parts that come into it later would lose their place in the order of the tabs.
    setWidget(new QWidget(parent));
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget* /*old*/, QWidget* now) {
        if (now && widget()->isAncestorOf(now))
            ensureWidgetVisible(now);
    });
}

void FormArea::makeRoom()
{
    // Not now: the layouts hear only from the event loop what was shown or said.
    QTimer::singleShot(0, this, [this] {
        QWidget* dialog = window();
        setMinimumWidth(widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width());
        dialog->layout()->activate();
        const QSize seen = viewport()->size();
        const int needed
            = widget()->hasHeightForWidth() ? widget()->heightForWidth(seen.width()) : widget()->sizeHint().height();
        // Wrapped text outside this area is squeezed once the area has its minimum height.
        const int unsqueezed
            = std::max(dialog->height(), dialog->layout()->totalMinimumHeightForWidth(dialog->width()));
        const int missing = needed - seen.height();
        const QSize wanted = fitToScreen(*dialog, { dialog->width(), unsqueezed + std::max(missing, 0) });
        if (wanted.height() <= dialog->height())
            return;

        // A window grows downward, which can push its buttons off the screen.
        const int added = wanted.height() - dialog->height();
        const int overhang = dialog->frameGeometry().bottom() + added - dialog->screen()->availableGeometry().bottom();
        if (dialog->isVisible() && overhang > 0)
            dialog->setGeometry(dialog->geometry().adjusted(0, 0, 0, added).translated(0, -overhang));
        else
            dialog->resize(dialog->width(), wanted.height());
    });
}

void FormArea::showEvent(QShowEvent* event)
{
    for (QWidget* input : widget()->findChildren<QWidget*>()) {
        if (qobject_cast<QComboBox*>(input) || qobject_cast<QAbstractSpinBox*>(input))
            keepFromWheel(input);
    }
    QScrollArea::showEvent(event);
}

} // namespace lockscope
