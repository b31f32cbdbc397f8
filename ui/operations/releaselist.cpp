// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaselist.h"

#include "assessment/holdertext.h"
#include "common/style/characterwidth.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/shortening.h"

#include <QHeaderView>
#include <QScrollBar>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int fewestReleaseRows = 3;
constexpr qsizetype mostExpandedLocks = 10;

/// A holder's state changes while the dialog is open, and must not move the other columns.
int widestLivenessCell(const QFontMetrics& metrics)
{
    int widest = 0;
    for (const Liveness state : { Liveness::Unknown, Liveness::Alive, Liveness::Silent, Liveness::Gone })
        widest = std::max(widest, metrics.horizontalAdvance(livenessWord(state)));
    return widest + 2 * controlSpacing;
}

} // namespace

ReleaseList::ReleaseList(const ReleaseReview& review, const NextHolders* names, QWidget* parent)
    : QTreeView(parent)
    , m_model(new ReleaseListModel(review, names, this))
{
    using enum ReleaseListModel::Column;
    setAccessibleName(tr("Locks to force-release. Clear a check box to skip a lock."));
    setModel(m_model);
    setUniformRowHeights(true);
    setTextElideMode(Qt::ElideMiddle);

    // Widths that follow the contents would measure every row at each change.
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(Name, QHeaderView::Stretch);
    for (const auto& [column, characters] :
        { std::pair(Database, 5), std::pair(Remaining, 18), std::pair(Waiting, 8), std::pair(State, 38) })
        header()->resizeSection(column, characters * characterWidth(fontMetrics()));
    header()->resizeSection(Holder, widestLivenessCell(fontMetrics()));
    header()->setSectionResizeMode(Token, QHeaderView::Stretch);
    m_fitter = fitColumnsToText(this, { Name, Token });
    setColumnHidden(Database, !review.at(0).namesDatabase);

    // Expanded holders must not push other holders out of view.
    const bool isShort = review.count() <= mostExpandedLocks;
    if (isShort || m_model->rowCount() == 1)
        expandToDepth(0);
    // The operator's next step is then to check a holder.
    const QModelIndex firstHolder = m_model->index(0, 0);
    const bool awaitsChoice = m_model->rowCount() > 1 && firstHolder.data(Qt::CheckStateRole).toInt() == Qt::Unchecked;
    setCurrentIndex(isShort && !awaitsChoice ? m_model->indexOfLock(0) : firstHolder);
    setMinimumHeight(header()->sizeHint().height() + fewestReleaseRows * sizeHintForRow(0) + 2 * frameWidth());
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this, &ReleaseList::currentLockChanged);
    connect(m_model, &QAbstractItemModel::modelAboutToBeReset, this, &ReleaseList::keepPlace);
    connect(m_model, &QAbstractItemModel::modelReset, this, &ReleaseList::restorePlace);
}

void ReleaseList::keepPlace()
{
    m_expandedLocks.clear();
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (const QModelIndex holder = m_model->index(row, 0); isExpanded(holder))
            m_expandedLocks += m_model->locksAt(holder).constFirst();
    }
    m_currentLock = m_model->locksAt(currentIndex()).value(0, -1);
    m_isHolderCurrent = !currentIndex().parent().isValid();
    m_scrolled = verticalScrollBar()->value();
}

void ReleaseList::restorePlace()
{
    for (const qsizetype lock : std::as_const(m_expandedLocks))
        expand(m_model->indexOfLock(lock).parent());
    if (m_currentLock >= 0) {
        const QModelIndex lock = m_model->indexOfLock(m_currentLock);
        setCurrentIndex(m_isHolderCurrent ? lock.parent() : lock);
    }
    executeDelayedItemsLayout();
    verticalScrollBar()->setValue(m_scrolled);
}

void ReleaseList::refresh(Milliseconds validity, bool isSent)
{
    m_model->setSent(isSent);
    m_model->refresh(validity);
    setColumnHidden(ReleaseListModel::State, !isSent);
    setColumnHidden(ReleaseListModel::Remaining, isSent);
    setColumnHidden(ReleaseListModel::Waiting, isSent || !m_model->knowsWaiters());
    m_fitter->fitSoon();
    viewport()->update();
}

std::optional<qsizetype> ReleaseList::currentLock() const
{
    if (!currentIndex().parent().isValid())
        return std::nullopt;
    return m_model->locksAt(currentIndex()).constFirst();
}

} // namespace lockscope
