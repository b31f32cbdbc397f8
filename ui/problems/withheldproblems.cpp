// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/withheldproblems.h"

#include "common/urgencytone.h"
#include "common/widgets/messagestrip.h"
#include "problems/problemlist.h"

#include <QAbstractScrollArea>
#include <QMouseEvent>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostNamedWithheldProblems = 5;
constexpr int withheldProblemsMargin = 8;
constexpr int withheldProblemsPadding = 64; // for the icon and the frame

} // namespace

WithheldProblems::WithheldProblems(const ProblemList& problems, QAbstractScrollArea& locks)
    : QObject(&locks)
    , m_locks(locks)
    , m_message(new MessageStrip(&locks))
{
    m_message->setObjectName(QStringLiteral("withheldProblems"));
    locks.viewport()->installEventFilter(this);
    locks.installEventFilter(this); // for the keyboard
    connect(&problems, &ProblemList::refreshed, this, [this, list = &problems] { refresh(*list); });
}

bool WithheldProblems::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::MouseMove)
        m_pointerY = static_cast<QMouseEvent*>(event)->position().toPoint().y();
    else if (event->type() == QEvent::Leave || event->type() == QEvent::KeyPress)
        m_pointerY = -1;
    else if (event->type() == QEvent::Resize && !m_message->isHidden())
        place();
    return QObject::eventFilter(watched, event);
}

void WithheldProblems::refresh(const ProblemList& problems)
{
    const QList<FindingRowText> withheld = problems.withheldProblems();
    if (withheld.isEmpty())
        return m_message->clear();

    const int width = m_locks.viewport()->width() - 2 * withheldProblemsMargin - withheldProblemsPadding;
    QStringList lines;
    for (const FindingRowText& text : withheld.mid(0, mostNamedWithheldProblems))
        lines
            += m_message->fontMetrics().elidedText(tr("%1: %2").arg(text.badge, text.headline), Qt::ElideRight, width);
    if (withheld.size() > lines.size())
        lines += tr("and %L1 more").arg(withheld.size() - lines.size());

    m_isAtTop = m_pointerY > m_locks.viewport()->height() / 2;
    // The keyboard holds the rows too, but only for a few seconds.
    const QString title = m_pointerY < 0 ? tr("New problems: %L1")
                                         : tr("New problems: %L1. Move the pointer off the list to select them.");
    m_message->showMessage(urgencyTone(withheld.constFirst().urgency), title.arg(withheld.size()), lines.join(u'\n'));
    place();
}

void WithheldProblems::place()
{
    // The count of new locks is shown at the very bottom.
    const int bottomMargin = withheldProblemsMargin + 2 * m_locks.fontMetrics().height();
    const QRect area = m_locks.viewport()->geometry().marginsRemoved(
        { withheldProblemsMargin, withheldProblemsMargin, withheldProblemsMargin, bottomMargin });
    const int wanted
        = m_message->hasHeightForWidth() ? m_message->heightForWidth(area.width()) : m_message->sizeHint().height();
    const int height = std::min(wanted, area.height() / 2);
    m_message->setGeometry(area.left(), m_isAtTop ? area.top() : area.bottom() - height, area.width(), height);
    m_message->raise();
}

} // namespace lockscope
